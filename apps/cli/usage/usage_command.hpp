// `meseta usage` sums the record of a master by role and principal.
#pragma once

#include "cli/flags/command.hpp"

namespace meseta::cli {

[[nodiscard]] Command usage_command();

}  // namespace meseta::cli
