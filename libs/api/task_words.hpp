// TaskWords are the texts by which people know a task. They are found in the bytes of its payload,
// which is not parsed.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "api/task_labels.hpp"

namespace meseta::api {

struct TaskWords {
  std::string_view name;  // Points into the payload.
  Labels labels;
  // The line for the shell, or the program and its arguments with spaces between them. For a task
  // without a command, that of its executor.
  std::string command;
  bool has_container = false;
};

// Returns nothing if the task did not come through the API.
[[nodiscard]] std::optional<TaskWords> task_words(const TaskInfo& task);

}  // namespace meseta::api
