// This file declares the subcommands that run a daemon until it is stopped: `meseta master`,
// `meseta agent`, and `meseta local`, which runs both in one process.
#pragma once

#include "cli/flags/command.hpp"

namespace meseta::cli {

Command local_command();
Command master_command();
Command agent_command();

}  // namespace meseta::cli
