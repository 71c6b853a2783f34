// These checks are the rules that the state of all services must meet before and after a user's
// change.
#pragma once

#include "engine/base/result.hpp"
#include "services/change.hpp"
#include "services/state.hpp"

namespace meseta::services {

// Returns an error if the state is on hold after a restore. The only change that is allowed during
// the hold is one that stops unknown instances.
[[nodiscard]] Result<void> check_not_held(const Change& change, const State& state);
// Returns an error if the services in `state` conflict with each other or exceed a limit. `before`
// is the state before the change.
[[nodiscard]] Result<void> check_consistency(const State& before, const State& state);

}  // namespace meseta::services
