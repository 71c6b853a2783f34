// The subcommands that make this machine a part of a cluster, and undo that.
#pragma once

#include "cli/flags/command.hpp"

namespace meseta::cli {

Command init_command();
Command join_command();
Command leave_command();

}  // namespace meseta::cli
