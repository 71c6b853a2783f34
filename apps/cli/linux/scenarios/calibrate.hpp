// `meseta calibrate` measures how much CPU time a master spends on each kind of message, and writes
// a cost profile for scenarios.
#pragma once

#include "cli/flags/command.hpp"

namespace meseta::cli {

Command calibrate_command();

}  // namespace meseta::cli
