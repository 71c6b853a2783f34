// The subcommands that keep services running: `up`, `ps`, `scale`, `restart`, `rollback`, `down`.
#pragma once

#include <vector>

#include "cli/flags/command.hpp"

namespace meseta::cli {

Command data_command();
Command history_command();
Command up_command();
Command ps_command();
std::vector<Command> service_change_commands();

}  // namespace meseta::cli
