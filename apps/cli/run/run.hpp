// `meseta run`: runs a scenario.
#pragma once

#include "cli/flags/command.hpp"

namespace meseta::cli {

Command run_command();

}  // namespace meseta::cli
