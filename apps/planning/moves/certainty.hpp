// These functions try to prove that tasks can be placed in any order, whichever agents a scheduler
// chooses.
//
// A task can be left without an agent only if the other tasks, including the pending tasks of the
// state, fill or block every agent that admits it. The proof shows that the other tasks are too few
// or too small for that. The proof's work is bounded, so a result of `false` does not mean that
// placement can fail.
//
// Both functions leave the arrangement unchanged. They do not check budgets and quotas, so call
// them only for tasks that are known to have a placement without preemption in this arrangement.
#pragma once

#include <cstdint>
#include <span>

#include "planning/moves/arrangement.hpp"

namespace meseta::planning {

// Returns true if it is proved that all `tasks` get an agent in any order. The tasks must not have
// an agent yet.
[[nodiscard]] bool surely_placed(Arrangement& cluster, std::span<const std::uint32_t> tasks);
[[nodiscard]] bool surely_drained(Arrangement& cluster, std::span<const std::uint32_t> agents);

}  // namespace meseta::planning
