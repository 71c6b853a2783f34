// The subcommands that run daemons until they are stopped: master, agent, and both in one process.
#pragma once

#include "cli/flags/command.hpp"

namespace meseta::cli {

Command local_command();
Command master_command();
Command agent_command();

}  // namespace meseta::cli
