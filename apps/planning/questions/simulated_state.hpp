// simulated_state() returns the state of a cluster at one moment of a simulation.
#pragma once

#include <cstdint>
#include <optional>

#include "engine/base/result.hpp"
#include "planning/questions/cluster_state.hpp"
#include "planning/run/run_plan.hpp"

namespace meseta::planning {

// Simulates the plan and returns the cluster state at the time `at`. If `at` has no value, the
// state is taken at the peak of a run without faults. The peak is the first instant at which the
// sum of the utilizations of CPUs, memory and GPUs is highest. Returns an error if the run violates
// an invariant. `plan` must outlive the state.
[[nodiscard]] Result<ClusterState> simulated_state(const RunPlan& plan, std::uint64_t seed,
                                                   std::optional<Duration> at);

}  // namespace meseta::planning
