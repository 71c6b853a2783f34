// A task list is Meseta's own trace format: a CSV file with one row for each task or job. `meseta
// scenario from` writes such files. docs/reference/imports.md describes the columns.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "engine/base/result.hpp"
#include "model/traces/trace.hpp"

namespace meseta {

struct TaskList {
  // The jobs, sorted by submission time. Jobs with the same time keep the order of the file.
  std::vector<TraceJob> jobs;
  // The framework of each job in `jobs`. The strings are empty if the file has no `framework`
  // column.
  std::vector<std::string> frameworks;
  std::vector<std::string> warnings = {};
};

// Parses a task list. `file` is the file's name in error messages.
[[nodiscard]] Result<TaskList> read_task_list(std::string_view bytes, std::string_view file);
// Like read_task_list(), but also reads the column `priority`, which read_task_list() ignores.
[[nodiscard]] Result<TaskList> read_task_list_with_priorities(std::string_view bytes,
                                                              std::string_view file);

}  // namespace meseta
