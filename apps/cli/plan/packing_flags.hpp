// Packing flags are the flags with which `plan shrink` and `plan buy` place the tasks of one state.
#pragma once

#include <vector>

#include "cli/flags/flags.hpp"
#include "planning/answers/packed_plan.hpp"

namespace meseta::cli {

[[nodiscard]] std::vector<Flag> packed_plan_flags();
// Returns the agents that `--keep` names.
[[nodiscard]] Result<planning::Selection> read_kept_agents(const Scenario& scenario,
                                                           const Flags& flags);
// The question must outlive the plan.
[[nodiscard]] Result<planning::PackedPlan> read_packed_plan(const planning::Question& question,
                                                            const Flags& flags,
                                                            bool with_empty_classes);

}  // namespace meseta::cli
