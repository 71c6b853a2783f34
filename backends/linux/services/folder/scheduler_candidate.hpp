// SchedulerCandidate represents a scheduler of services in the election among the schedulers of one
// state folder. A scheduler that cannot reach the leading master hands over to a scheduler that
// can.
//
// All schedulers test this with the same probe, and only while other schedulers exist. A
// subscription would not be a fair test: the masters can refuse it, and would then refuse the next
// scheduler too.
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

  // Probes the leading master if that is due, and publishes this scheduler's report. Call it
  // several times a second.
  void update(bool leads);
  [[nodiscard]] bool defers() const { return other_reaches_since_.has_value(); }
  // Returns true if, for a whole lease period, another scheduler has reached the leading master and
  // this scheduler has not. The wait is needed because a master that recovers answers one scheduler
  // before the others.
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
  std::optional<Time> other_reaches_since_;
};

}  // namespace meseta
