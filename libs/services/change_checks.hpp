// The checks of a change are the rules that the state must meet as a whole before and after it.
#pragma once

#include "engine/base/result.hpp"
#include "services/change.hpp"
#include "services/state.hpp"

namespace meseta::services {

// Refuses all changes of a held state, except for stopping its unknown instances.
[[nodiscard]] Result<void> check_not_held(const Change& change, const State& state);
// Refuses `state` if its services do not fit together, or exceed a limit.
[[nodiscard]] Result<void> check_whole(const State& before, const State& state);

}  // namespace meseta::services
