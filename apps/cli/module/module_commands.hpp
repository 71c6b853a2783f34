// The module commands are `meseta module`, which lists modules, and `meseta module new`, which
// creates the project for a new module.
#pragma once

#include "cli/flags/command.hpp"

namespace meseta::cli {

[[nodiscard]] Command module_list_command();
[[nodiscard]] Command module_new_command();

}  // namespace meseta::cli
