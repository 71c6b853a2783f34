// The earlier changes of a running task are the states that the task went through before its agent
// registered. The agent passes them to a new leader in the task's payload, in the same way as the
// state changes of an ended task (see state_changes.hpp), but in a different field. Older agents
// leave out the task's current state.
#pragma once

#include <vector>

#include "api/state_changes.hpp"

namespace meseta::api {

[[nodiscard]] Text with_earlier_changes(const Text& payload,
                                        const std::vector<StateChange>& changes);
[[nodiscard]] std::vector<StateChange> earlier_changes_in(const Text& payload);

}  // namespace meseta::api
