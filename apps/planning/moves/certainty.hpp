// certainty.hpp proves that tasks get a place in any order, whichever agents a scheduler chooses.
//
// A task can be stranded only if the other tasks, with those that wait in the state, spoil each
// agent that admits it. The proof shows that they are too few or too small for that. Its work is
// bounded, so `false` says nothing.
//
// Both functions leave the arrangement as it is. Ask only about tasks for which a placement without
// victims exists from this arrangement: that settles budgets and quotas.
#pragma once

#include <cstdint>
#include <span>

#include "planning/moves/arrangement.hpp"

namespace meseta::planning {

// The tasks must have no agent.
[[nodiscard]] bool surely_placed(Arrangement& cluster, std::span<const std::uint32_t> tasks);
[[nodiscard]] bool surely_drained(Arrangement& cluster, std::span<const std::uint32_t> agents);

}  // namespace meseta::planning
