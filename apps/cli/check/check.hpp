// `meseta check`: runs a scenario under random faults, with many seeds.
#pragma once

#include "cli/flags/command.hpp"

namespace meseta::cli {

Command check_command();

// What runs `meseta check SCENARIO -- COMMAND`. A program that sets nothing refuses a command.
void set_external_check(int (*run)(const Flags& flags));

}  // namespace meseta::cli
