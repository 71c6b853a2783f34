// `meseta sweep`: runs a scenario with all combinations of some values, and with many seeds.
#pragma once

#include "cli/flags/command.hpp"

namespace meseta::cli {

Command sweep_command();

}  // namespace meseta::cli
