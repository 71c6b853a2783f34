// StateChange records when and why a task reached a state.
//
// After a master failover, only the agents know the state changes of tasks that have ended. So an
// agent reports them in the payload of such a task, in a field number that TaskInfo does not use:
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
  Time at;  // The time of the latest update with this state. Zero if it is unknown.
  // The health that the latest update with this state reported, if any.
  std::optional<bool> healthy;
  // StatusDetails::known of the latest update with this state: a serialized partial TaskStatus.
  Text partial_status;
  // The source of the update. Empty if no update is known for this state.
  std::optional<StatusSource> source = std::nullopt;
  StatusReason reason = StatusReason::None;
};

// Returns the part of a status update that the daemons remember. The update's message is kept, in
// shortened form, only if the task has ended in a state other than TASK_FINISHED.
[[nodiscard]] StateChange change_of(const StatusUpdate& status);

[[nodiscard]] Text with_changes(const Text& payload, const std::vector<StateChange>& changes);
[[nodiscard]] std::vector<StateChange> changes_in(const Text& payload);

}  // namespace meseta::api
