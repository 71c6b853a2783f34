// The packing flags control how `plan shrink` and `plan buy` place the tasks of one cluster state
// on agents.
#pragma once

#include <vector>

#include "cli/flags/flags.hpp"
#include "planning/answers/packed_plan.hpp"

namespace meseta::cli {

[[nodiscard]] std::vector<Flag> packed_plan_flags();
// Returns the agents that `--keep` names.
[[nodiscard]] Result<planning::Selection> read_kept_agents(const Scenario& scenario,
                                                           const Flags& flags);
// Reads the packing flags and the cluster state whose tasks are to be placed. If
// `with_empty_classes` is true, the failure domains also cover agent classes that have no agents
// yet. `question` must outlive the result.
[[nodiscard]] Result<planning::PackedPlan> read_packed_plan(const planning::Question& question,
                                                            const Flags& flags,
                                                            bool with_empty_classes);

}  // namespace meseta::cli
