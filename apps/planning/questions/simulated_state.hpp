// simulated_state() is the state of a cluster at one time of a simulation.
#pragma once

#include <cstdint>
#include <optional>

#include "engine/base/result.hpp"
#include "planning/questions/cluster_state.hpp"
#include "planning/run/run_plan.hpp"

namespace meseta::planning {

// Without `at`: the peak of a run without faults. That is the first instant with the largest sum of
// the used shares of CPUs, memory and GPUs. Refused if the run violates an invariant. The plan must
// outlive the state.
[[nodiscard]] Result<ClusterState> simulated_state(const RunPlan& plan, std::uint64_t seed,
                                                   std::optional<Duration> at);

}  // namespace meseta::planning
