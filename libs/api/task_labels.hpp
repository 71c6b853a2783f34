// The labels and resources in the payload of a task, which hooks read and change.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "engine/event/info.hpp"

namespace meseta::api {

using Labels = std::vector<std::pair<std::string, std::string>>;

// Of a task as a framework has sent it. A label without a value has an empty one.
[[nodiscard]] Labels labels_of_task(const TaskInfo& task);
// Of a task with a command, or else of the executor whose process it describes.
[[nodiscard]] Labels labels_of_process(const TaskInfo& task);

// If the labels of priorities are invalid, so is the task: it has no resources then.
void set_labels(TaskInfo& task, const Labels& labels);
// `refined`: the framework has the capability RESERVATION_REFINEMENT.
void set_resources(TaskInfo& task, const Resources& resources, bool refined);

}  // namespace meseta::api
