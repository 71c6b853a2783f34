// `meseta usage` reads the usage files that masters have written, and sums the tasks' resources by
// role and principal.
#pragma once

#include "cli/flags/command.hpp"

namespace meseta::cli {

[[nodiscard]] Command usage_command();

}  // namespace meseta::cli
