// DrainEffects are what a drain does to the services of namespaces, as far as the user may see
// them.
#pragma once

#include <map>
#include <set>
#include <string>

#include "cli/linux/cluster/master_query.hpp"
#include "planning/run/stopwatch.hpp"

namespace meseta::cli {

class DrainEffects {
 public:
  // Before the drain. It notes the services that have instances on these hosts.
  DrainEffects(const MasterQuery& master, std::set<std::string> hosts);

  // One of them with `at_least`, as `shop/db`. Empty: there is none.
  [[nodiscard]] const std::string& guarded() const { return guarded_; }
  // Why `at_least` keeps an instance there, if nothing has been under way against that for a while.
  // `at_the_end`: also if something is. Empty: none stays.
  [[nodiscard]] std::string obstacle(bool at_the_end = false);
  // Warns of each affected service that lacks healthy instances.
  void name_short_ones() const;

 private:
  const MasterQuery& master_;
  std::set<std::string> hosts_;
  std::set<std::string> affected_;
  std::string guarded_;
  planning::Stopwatch watch_;
  Duration next_look_;
  std::map<std::string, Duration> stuck_since_;  // By service.
};

}  // namespace meseta::cli
