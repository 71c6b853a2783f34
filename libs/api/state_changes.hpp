// StateChange is when and why a task reached a state.
//
// After a failover only the agents know that of the tasks that have ended. So an agent adds the
// changes to the payload of such a task, in a field that TaskInfo does not have:
//
//     payload  ->  with_changes(payload, changes)  ->  master  ->  changes_in(payload)
#pragma once

#include <optional>
#include <vector>

#include "engine/base/text.hpp"
#include "engine/base/time.hpp"
#include "engine/event/info.hpp"
#include "engine/event/task_state.hpp"

namespace meseta::api {

struct StateChange {
  TaskState state;
  Time at;                      // Of the latest update with this state. Zero: unknown.
  std::optional<bool> healthy;  // In that update, as is
  Text known;                   // what StatusDetails::known says.
  std::optional<StatusSource> source = std::nullopt;  // Empty if no update is known for the state.
  StatusReason reason = StatusReason::None;
};

// Returns what daemons remember of an update. The message is kept only if the task has ended
// without finishing, and only its beginning.
[[nodiscard]] StateChange change_of(const StatusUpdate& status);

[[nodiscard]] Text with_changes(const Text& payload, const std::vector<StateChange>& changes);
[[nodiscard]] std::vector<StateChange> changes_in(const Text& payload);

}  // namespace meseta::api
