// MasterCounters keeps the statistics of a master that the engine does not count itself.
//
// It observes the events that the master handles and the actions that the master requests. The
// engine has no clock, so allocation runs and registry writes are timed here.
#pragma once

#include <array>
#include <cstdint>
#include <deque>
#include <map>
#include <span>
#include <tuple>
#include <utility>

#include "backends/linux/daemon/metrics/common_metrics.hpp"
#include "backends/linux/daemon/metrics/framework_counters.hpp"
#include "backends/linux/daemon/metrics/operation_counters.hpp"
#include "engine/loop/dispatcher.hpp"
#include "engine/master/master.hpp"
#include "engine/ports/clock.hpp"

namespace meseta {

class MasterCounters final : public Observer {
 public:
  // Every observed event is also passed on to `next`.
  MasterCounters(const Master& master, const Clock& clock, Observer& next)
      : master_(master), clock_(clock), next_(next) {}

  void handled(const Handled& what, std::span<const Want> wants) override;
  // Counts a task that has ended. It must be called exactly once for each task, with the task's
  // terminal update.
  void task_ended(const StatusUpdate& status);

  [[nodiscard]] const TasksByState& ends() const { return ends_; }
  [[nodiscard]] const FrameworkCounters& frameworks() const { return frameworks_; }

  // Adds all counters to `out`, except for ends() and frameworks(), which other code writes.
  void write(MetricWriter& out) const;

 private:
  void count_message(const Event& event, std::span<const Want> wants);
  void count_removals(const Event& event, std::span<const Want> wants);
  void time_runs(const Handled& what, std::span<const Want> wants);
  void time_registry(const Handled& what, std::span<const Want> wants);
  void write_messages(MetricWriter& out) const;
  void write_removals(MetricWriter& out) const;

  const Master& master_;
  const Clock& clock_;
  Observer& next_;
  // The master's node in the event loop. Events for other nodes, such as the agents of this
  // process, are not counted.
  NodeId node_;
  MasterStats before_;  // The master's statistics as they were before the current event.
  FrameworkCounters frameworks_;
  OperationCounters operations_;

  TasksByState ends_{};
  std::map<std::tuple<TaskState, StatusSource, StatusReason>, std::uint64_t> reasons_;

  // The number of received messages of each kind. Resubscriptions of frameworks and reregistrations
  // of agents are counted separately.
  std::array<std::uint64_t, kKinds> received_{};
  std::uint64_t resubscriptions_ = 0;
  std::uint64_t reregistrations_ = 0;
  std::array<MessageOutcomes, kKinds> outcomes_{};

  std::uint64_t agents_lost_ = 0;  // The value of Master::agents_lost() before the current event.
  std::uint64_t unreachable_scheduled_ = 0;
  std::uint64_t unreachable_canceled_ = 0;
  std::uint64_t missed_after_election_ = 0;
  std::uint64_t unregistered_ = 0;

  Time run_due_;
  Timings runs_;
  Timings run_delays_;
  // The ticket and the start time of each registry write that is not durable yet, the oldest first.
  std::deque<std::pair<std::uint64_t, Time>> storing_;
  Timings stores_;
};

}  // namespace meseta
