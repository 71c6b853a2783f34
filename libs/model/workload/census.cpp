#include "model/workload/census.hpp"

#include <algorithm>

#include "engine/base/check.hpp"

namespace meseta {

namespace {

std::uint64_t& counter(Census::Counts& counts, TaskState end) {
  switch (end) {
    case TaskState::Finished:
      return counts.finished;
    case TaskState::Failed:
      return counts.failed;
    case TaskState::Killed:
      return counts.killed;
    case TaskState::Error:
      return counts.error;
    default:
      return counts.lost;
  }
}

}  // namespace

void Census::submitted(std::uint32_t framework, std::uint32_t tasks) {
  change(framework, [tasks](Counts& counts) {
    counts.submitted += tasks;
    counts.pending += tasks;
  });
}

void Census::launched(std::uint32_t framework, std::optional<Duration> waited,
                      std::uint32_t tasks) {
  change(framework, [tasks](Counts& counts) {
    CHECK(counts.pending >= tasks);
    counts.pending -= tasks;
    counts.running += tasks;
    counts.running_max = std::max(counts.running_max, counts.running);
  });
  if (waited) tasks == 1 ? on_launch(framework, *waited) : on_launches(framework, *waited, tasks);
}

void Census::on_launches(std::uint32_t framework, Duration waited, std::uint32_t tasks) {
  for (std::uint32_t i = 0; i < tasks; ++i) on_launch(framework, waited);
}

void Census::withdrawn(std::uint32_t framework, Duration waited) {
  change(framework, [](Counts& counts) {
    CHECK(counts.pending > 0);
    --counts.pending;
    ++counts.withdrawn;
  });
  on_withdraw(framework, waited);
}

void Census::started(std::uint32_t framework, Duration latency, std::uint32_t tasks) {
  tasks == 1 ? on_start(framework, latency) : on_starts(framework, latency, tasks);
}

void Census::on_starts(std::uint32_t framework, Duration latency, std::uint32_t tasks) {
  for (std::uint32_t i = 0; i < tasks; ++i) on_start(framework, latency);
}

void Census::ended(std::uint32_t framework, TaskState state, std::uint32_t tasks) {
  change(framework, [state, tasks](Counts& counts) {
    CHECK(counts.running >= tasks);
    counts.running -= tasks;
    counter(counts, state) += tasks;
  });
}

void Census::busy(std::uint32_t framework, bool is) {
  if (!is) stuck(framework, false);
  if (busy_of_[framework] == is) return;
  busy_of_[framework] = is;
  is ? ++busy_ : --busy_;
}

void Census::stuck(std::uint32_t framework, bool is) {
  if (stuck_of_[framework] == is) return;
  stuck_of_[framework] = is;
  is ? ++stuck_ : --stuck_;
}

void Census::removed(std::uint32_t framework, const Text& reason) {
  if (removed_of_[framework]) return;
  removed_of_[framework] = true;
  removals_.push_back({framework, reason});
}

}  // namespace meseta
