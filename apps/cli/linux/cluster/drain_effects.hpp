// DrainEffects watches how a drain affects the services in namespaces. It covers only the services
// that the user is allowed to see.
#pragma once

#include <map>
#include <set>
#include <string>

#include "cli/linux/cluster/master_query.hpp"
#include "planning/run/stopwatch.hpp"

namespace meseta::cli {

class DrainEffects {
 public:
  // Records which services have instances on `hosts`. It must be called before the drain starts.
  DrainEffects(const MasterQuery& master, std::set<std::string> hosts);

  // Returns the name of one affected service that sets `at_least`, such as `shop/db`, or an empty
  // string if there is no such service.
  [[nodiscard]] const std::string& protected_service() const { return protected_service_; }
  // Returns a description of a service whose `at_least` keeps an instance on the drained hosts, or
  // an empty string if there is none. A service is reported only after it has been blocked for 10
  // seconds with no replacement starting. If `at_the_end` is true, any blocked service is reported
  // at once.
  [[nodiscard]] std::string wait_reason(bool at_the_end = false);
  // Prints a warning for each affected service that has fewer healthy instances than it should
  // have.
  void warn_of_degraded() const;

 private:
  const MasterQuery& master_;
  std::set<std::string> hosts_;
  std::set<std::string> affected_;
  std::string protected_service_;
  planning::Stopwatch watch_;
  Duration next_poll_;
  // The time since which each service has blocked the drain, keyed by service name.
  std::map<std::string, Duration> stuck_since_;
};

}  // namespace meseta::cli
