// read_wanted_task() reads the flags that describe the task for `meseta plan fit`.
#pragma once

#include <vector>

#include "cli/flags/flags.hpp"
#include "planning/answers/wanted_task.hpp"

namespace meseta::cli {

[[nodiscard]] std::vector<Flag> wanted_task_flags();
// Returns the task that the flags describe. The result points into `scenario`, which must outlive
// it.
[[nodiscard]] Result<planning::WantedTask> read_wanted_task(const Flags& flags,
                                                            const Scenario& scenario);

}  // namespace meseta::cli
