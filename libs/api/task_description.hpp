// TaskDescription is what a master or an agent knows of a task, for the operator API.
#pragma once

#include <span>
#include <string>

#include "api/state_changes.hpp"
#include "engine/base/id.hpp"
#include "engine/event/info.hpp"

namespace meseta::api {

struct TaskDescription {
  std::string framework;  // The id by which clients know it.
  const TaskInfo& info;
  TaskState state;
  Text role;                             // Empty if unknown.
  Text user;                             // Empty if unknown.
  std::span<const StateChange> changes;  // The oldest first.
  Uuid status_uuid = {};  // Of the latest update that a master has forwarded. Invalid if unknown.
  TaskState status_state = TaskState::Staging;  // Of that update.
};

}  // namespace meseta::api
