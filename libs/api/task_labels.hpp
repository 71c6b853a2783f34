// This file lets hooks read and change the labels and resources in a task's payload.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "engine/event/info.hpp"

namespace meseta::api {

using Labels = std::vector<std::pair<std::string, std::string>>;

// Returns the labels of a task, as the framework sent them. A label without a value gets an empty
// value.
[[nodiscard]] Labels labels_of_task(const TaskInfo& task);
// Returns the labels of a command task. If `task` describes an executor's process, returns the
// executor's labels.
[[nodiscard]] Labels labels_of_process(const TaskInfo& task);

// Replaces the task's labels. If the labels that set priorities are invalid, the task is marked as
// invalid: its resources become null, and its payload holds the error.
void set_labels(TaskInfo& task, const Labels& labels);
// Replaces the task's resources, also in its payload. `refined` must be true if the framework has
// the capability RESERVATION_REFINEMENT.
void set_resources(TaskInfo& task, const Resources& resources, bool refined);

}  // namespace meseta::api
