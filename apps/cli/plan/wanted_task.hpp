// read_wanted_task() is the reader of the flags that describe the task of `meseta plan fit`.
#pragma once

#include <vector>

#include "cli/flags/flags.hpp"
#include "planning/answers/wanted_task.hpp"

namespace meseta::cli {

[[nodiscard]] std::vector<Flag> wanted_task_flags();
// The scenario must outlive the result.
[[nodiscard]] Result<planning::WantedTask> read_wanted_task(const Flags& flags,
                                                            const Scenario& scenario);

}  // namespace meseta::cli
