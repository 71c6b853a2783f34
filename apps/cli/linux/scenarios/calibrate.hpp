// `meseta calibrate` measures what a master spends on messages, and writes a profile for scenarios.
#pragma once

#include "cli/flags/command.hpp"

namespace meseta::cli {

Command calibrate_command();

}  // namespace meseta::cli
