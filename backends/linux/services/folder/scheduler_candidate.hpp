// SchedulerCandidate is a scheduler of services among the others on its folder. One that reaches no
// leading master lets one lead that does.
//
// All use the same probe, and only while there are others. A subscription would be no fair measure:
// the masters can refuse it, and would refuse the next scheduler too.
#pragma once

#include <future>
#include <memory>
#include <optional>
#include <string>

#include "backends/linux/daemon/election/election.hpp"
#include "backends/linux/io/coordination/master_finder.hpp"

namespace meseta {

class SchedulerCandidate {
 public:
  SchedulerCandidate(Election& election, std::string address, std::shared_ptr<MasterFinder> masters,
                     Duration lease);

  void review(bool leads);  // Several times a second.
  [[nodiscard]] bool defers() const { return outdone_since_.has_value(); }
  // It waits for the time of a lease, as a master that returns answers one of them first.
  [[nodiscard]] bool must_hand_over() const;

 private:
  void probe(Time now);

  Election& election_;
  std::string address_;
  std::shared_ptr<MasterFinder> masters_;
  Duration lease_;
  std::future<bool> probe_;
  Time next_probe_at_;
  Time reaches_until_;
  std::optional<Time> outdone_since_;
};

}  // namespace meseta
