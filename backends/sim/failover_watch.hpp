// FailoverWatch measures the time that a cluster needs to recover after its leader has ended.
//
//     the leader ends                      another leads, no agent is in transition, and each
//           |                              framework has reconciled its tasks
//           |=======================================|
//         began                                   ended
//
// look() takes constant time on average, because it does not check a framework again once that
// framework has recovered.
#pragma once

#include <cstdint>
#include <functional>
#include <utility>

#include "engine/base/time.hpp"

namespace meseta {

class Driver;
class Master;

// The measurements of the most recent failover. `began` equals `ended` if there has been no
// failover.
struct Failover {
  Time began;
  Time ended;  // The time at which the failover ended, or kTimeMax while it is in progress.
  std::uint64_t reregistered = 0;  // The number of agents that reregistered with the new leader.
  // The number of tasks whose state the new leader reported in answer to a framework's call.
  std::uint64_t reconciled = 0;
};

class FailoverWatch {
 public:
  // The callback `listener` is called with true when a failover begins, and with false when it
  // ends.
  explicit FailoverWatch(std::function<void(bool)> listener) : listener_(std::move(listener)) {}

  // Records that the leader has ended, which begins a failover. If a failover is already in
  // progress, that failover continues and keeps its start time.
  void begin(Time now);

  [[nodiscard]] bool active() const { return failover_.ended == kTimeMax; }
  // Checks whether the failover is complete. Call this after each event while active() is true.
  // `leader` is null if no master leads. `driver` returns the driver of the framework with the
  // given index, or null if that framework's process is down.
  void look(const Master* leader, std::uint32_t frameworks,
            const std::function<const Driver*(std::uint32_t)>& driver, Time now);

  [[nodiscard]] const Failover& last() const { return failover_; }

 private:
  std::function<void(bool)> listener_;
  Failover failover_;
  // The new leader. The pointer is only compared, never dereferenced.
  const Master* leader_ = nullptr;
  // The values of the new leader's counters when look() first saw that leader.
  std::uint64_t reregistered_ = 0;
  std::uint64_t reconciled_ = 0;
  // The number of frameworks, counted from index 0, that have finished reconciliation.
  std::uint32_t settled_ = 0;
};

}  // namespace meseta
