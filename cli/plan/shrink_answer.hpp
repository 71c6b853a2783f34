// The answer of `meseta plan shrink` is which agents can go, in which order, and what that saves.
#pragma once

#include <cstdint>

#include "cli/plan/answer.hpp"
#include "cli/plan/packed_plan.hpp"

namespace meseta::cli::planning {

using namespace meseta::planning;

// `headroom` is the share of each agent that moves leave free, in millionths.
[[nodiscard]] RenderedAnswer answer_shrink(const Question& question, const PackedPlan& input,
                                           std::uint64_t headroom);

}  // namespace meseta::cli::planning
