// A task list is Meseta's own format of a trace: a CSV file with a row for each task or job.
// `meseta scenario from` writes one. docs/reference/imports.md describes the columns.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "engine/base/result.hpp"
#include "model/traces/trace.hpp"

namespace meseta {

struct TaskList {
  std::vector<TraceJob> jobs;           // Ordered by time of submission, then as in the file.
  std::vector<std::string> frameworks;  // Of each job. Empty texts without that column.
  std::vector<std::string> warnings = {};
};

// `file` is the name in errors.
[[nodiscard]] Result<TaskList> read_task_list(std::string_view bytes, std::string_view file);
// The same with the column `priority`, which the other ignores.
[[nodiscard]] Result<TaskList> read_task_list_with_priorities(std::string_view bytes,
                                                              std::string_view file);

}  // namespace meseta
