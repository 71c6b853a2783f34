// MasterCounters are what has happened to a master, beyond what the engine counts itself.
//
// They observe the events that the master handles and what it wants done. The engine has no clock,
// so allocation runs and writes of the registry are timed here.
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
  // It passes all that it observes on to `next`.
  MasterCounters(const Master& master, const Clock& clock, Observer& next)
      : master_(master), clock_(clock), next_(next) {}

  void handled(const Handled& what, std::span<const Want> wants) override;
  // Must be called once for each task, with its last update.
  void task_ended(const StatusUpdate& status);

  [[nodiscard]] const TasksByState& ends() const { return ends_; }
  [[nodiscard]] const FrameworkCounters& frameworks() const { return frameworks_; }

  // Adds all but the two above.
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
  NodeId node_;         // That of the master. Agents of this process have others.
  MasterStats before_;  // As they were before the present event.
  FrameworkCounters frameworks_;
  OperationCounters operations_;

  TasksByState ends_{};
  std::map<std::tuple<TaskState, StatusSource, StatusReason>, std::uint64_t> reasons_;

  std::array<std::uint64_t, kKinds> received_{};  // Without the next two.
  std::uint64_t resubscriptions_ = 0;
  std::uint64_t reregistrations_ = 0;
  std::array<MessageOutcomes, kKinds> outcomes_{};

  std::uint64_t agents_lost_ = 0;  // Master::agents_lost() before the present event.
  std::uint64_t scheduled_ = 0;
  std::uint64_t canceled_ = 0;
  std::uint64_t missed_after_election_ = 0;
  std::uint64_t unregistered_ = 0;

  Time run_due_;
  Timings runs_;
  Timings run_delays_;
  std::deque<std::pair<std::uint64_t, Time>> storing_;  // Tickets, and since when.
  Timings stores_;
};

}  // namespace meseta
