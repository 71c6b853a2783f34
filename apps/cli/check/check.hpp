// `meseta check`: runs a scenario under random faults, with many seeds.
#pragma once

#include "cli/flags/command.hpp"

namespace meseta::cli {

Command check_command();

// Sets the function that runs `meseta check SCENARIO -- COMMAND`, which tests an external
// framework. If a program never calls this, its `check` refuses a COMMAND.
void set_external_check(int (*run)(const Flags& flags));

}  // namespace meseta::cli
