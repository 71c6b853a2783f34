// `meseta sweep` runs a scenario with every combination of the given values, each with many seeds.
#pragma once

#include "cli/flags/command.hpp"

namespace meseta::cli {

Command sweep_command();

}  // namespace meseta::cli
