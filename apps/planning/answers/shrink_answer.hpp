// The answer of `meseta plan shrink` is which agents can go, in which order, and what that saves.
#pragma once

#include <cstdint>

#include "planning/answers/answer.hpp"
#include "planning/answers/packed_plan.hpp"

namespace meseta::planning {

// `headroom` is the share of each agent that moves leave free, in millionths.
[[nodiscard]] RenderedAnswer answer_shrink(const Question& question, const PackedPlan& input,
                                           std::uint64_t headroom);

}  // namespace meseta::planning
