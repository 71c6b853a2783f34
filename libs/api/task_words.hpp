// TaskWords are the texts by which users recognize a task: its name, labels and command. They are
// extracted from the payload's bytes without parsing the whole message.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "api/task_labels.hpp"

namespace meseta::api {

struct TaskWords {
  std::string_view name;  // The task's name. It points into the payload.
  Labels labels;
  // The shell command, or the program and its arguments separated by spaces. For a task without a
  // command, this is its executor's command.
  std::string command;
  bool has_container = false;
};

// Returns the texts of `task`, or std::nullopt if the task was not launched through the Mesos API.
[[nodiscard]] std::optional<TaskWords> task_words(const TaskInfo& task);

}  // namespace meseta::api
