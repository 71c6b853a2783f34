// This file declares the subcommands that add this machine to a cluster and remove it again.
#pragma once

#include "cli/flags/command.hpp"

namespace meseta::cli {

Command init_command();
Command join_command();
Command leave_command();

}  // namespace meseta::cli
