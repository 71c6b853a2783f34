// A stored task is a task as an agent writes it to disk, with the values of inline secrets removed.
//
// Only the launch needs these values, and a restarted agent never launches a task again. The values
// are set to empty strings, so the task keeps its variables and volumes. The secrets of an executor
// are kept, because the master compares the executor with the executor of each later task.
#pragma once

#include "engine/base/ref.hpp"
#include "engine/event/records.hpp"

namespace meseta::api {

// Returns `record` with the task's secret values removed. If the record has no task with such
// values, it is returned unchanged.
[[nodiscard]] Ref<Record> without_task_secrets(Ref<Record> record);

}  // namespace meseta::api
