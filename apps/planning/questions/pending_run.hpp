// PendingRun is a simulation that counts the tasks for which a cluster is too small.
//
// A task is pending if it is launched after more than `wait`, if it is withdrawn after more than a
// second, or if it still waits at the end, for more than `wait` or half of the run. Of a framework
// that does not report waits, the tasks that only the whole cluster serves are pending.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "engine/base/result.hpp"
#include "model/scenario/scenario.hpp"

namespace meseta::planning {

struct PendingRun {
  std::uint64_t submitted = 0;
  std::uint64_t pending = 0;
  std::uint64_t hopeless = 0;         // Pending tasks that no class of agents can run.
  std::vector<std::uint64_t> served;  // By framework: tasks that run or have finished.
};

struct PendingOptions {
  Duration wait;
  std::string again;  // For errors.
  // With the run of the same seed on the whole cluster, this one ends as soon as it is clear
  // whether more than `allowed` tasks are pending. Only that is valid then.
  const PendingRun* whole = nullptr;
  std::uint64_t allowed = UINT64_MAX;
};

// Refused if the run violates an invariant.
[[nodiscard]] Result<PendingRun> count_pending(const Scenario& scenario,
                                               const PendingOptions& options);

}  // namespace meseta::planning
