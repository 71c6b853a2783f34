// PendingRun is the result of a simulation that counts the pending tasks, which are the tasks for
// which the cluster is too small.
//
// A task counts as pending if it is launched after waiting longer than `wait`, or if it is
// withdrawn after waiting more than a second. A task that is still waiting at the end counts if it
// has waited longer than `wait` or half of the run. If a framework does not report its waits, its
// pending tasks are those that run or finish in the whole cluster but not in this one.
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
  std::uint64_t hopeless = 0;  // The number of pending tasks that no agent class can run.
  // For each framework, the number of its tasks that are running or have finished.
  std::vector<std::uint64_t> served;
};

struct PendingOptions {
  Duration wait;
  std::string again;  // The command that repeats this run, for use in error messages.
  // The result of the same seed on the whole cluster, or null. If it is given, the run stops as
  // soon as it is clear whether more than `allowed` tasks are pending. The result can then only be
  // used for that comparison.
  const PendingRun* whole = nullptr;
  std::uint64_t allowed = UINT64_MAX;
};

// Simulates the scenario and counts its pending tasks. Returns an error if the run violates an
// invariant.
[[nodiscard]] Result<PendingRun> count_pending(const Scenario& scenario,
                                               const PendingOptions& options);

}  // namespace meseta::planning
