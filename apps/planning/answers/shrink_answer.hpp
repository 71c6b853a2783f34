// This file declares the answer of `meseta plan shrink`, which says which agents can be removed, in
// which order, and how much money that saves.
#pragma once

#include <cstdint>

#include "planning/answers/answer.hpp"
#include "planning/answers/packed_plan.hpp"

namespace meseta::planning {

// Plans the removal of agents and renders the answer. `headroom` is the fraction of each agent's
// CPUs and memory that moved tasks must leave free, in millionths.
[[nodiscard]] RenderedAnswer answer_shrink(const Question& question, const PackedPlan& input,
                                           std::uint64_t headroom);

}  // namespace meseta::planning
