// Module commands: `meseta module`, which lists modules, and `meseta module new`.
#pragma once

#include "cli/flags/command.hpp"

namespace meseta::cli {

[[nodiscard]] Command module_list_command();
[[nodiscard]] Command module_new_command();

}  // namespace meseta::cli
