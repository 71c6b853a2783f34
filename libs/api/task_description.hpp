// TaskDescription holds what a master or an agent knows about a task, for responses of the operator
// API.
#pragma once

#include <span>
#include <string>

#include "api/state_changes.hpp"
#include "engine/base/id.hpp"
#include "engine/event/info.hpp"

namespace meseta::api {

struct TaskDescription {
  std::string framework;  // The framework id in the form that clients use.
  const TaskInfo& info;
  TaskState state;
  Text role;  // The role that the task's resources are allocated to. Empty if it is unknown.
  Text user;  // The user that the task runs as. Empty if it is unknown.
  std::span<const StateChange> changes;  // The task's state changes, oldest first.
  // The uuid of the latest status update that the master has forwarded. Invalid if it is unknown.
  Uuid status_uuid = {};
  // The task state in the update that `status_uuid` identifies.
  TaskState status_state = TaskState::Staging;
};

}  // namespace meseta::api
