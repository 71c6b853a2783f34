// The earlier changes of a task that runs are the states that it has reached before its agent
// registers. They reach a new leader as the changes of an ended task do (state_changes.hpp), in
// another field. Older agents leave out the present state.
#pragma once

#include <vector>

#include "api/state_changes.hpp"

namespace meseta::api {

[[nodiscard]] Text with_earlier_changes(const Text& payload,
                                        const std::vector<StateChange>& changes);
[[nodiscard]] std::vector<StateChange> earlier_changes_in(const Text& payload);

}  // namespace meseta::api
