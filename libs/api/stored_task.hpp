// A stored task is a task as an agent writes it to its disk: without the values of inline secrets.
//
// Only the launch needs them, and a restarted agent launches no task again. Each value becomes
// empty, so the task keeps its variables and volumes. An executor keeps its own values, because a
// master compares it with the executor of each later task.
#pragma once

#include "engine/base/ref.hpp"
#include "engine/event/records.hpp"

namespace meseta::api {

// Returns the same record if it has no task with such a value.
[[nodiscard]] Ref<Record> without_task_secrets(Ref<Record> record);

}  // namespace meseta::api
