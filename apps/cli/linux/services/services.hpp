// This file declares the subcommands that deploy and manage services, and the subcommands whose
// argument is a service or a task.
#pragma once

#include <vector>

#include "cli/flags/command.hpp"

namespace meseta::cli {

Command data_command();
Command data_export_command();
Command data_import_command();
Command data_move_command();
Command exec_command();
Command logs_command();
Command why_command();
Command handover_command();
Command history_command();
Command listings_command();
Command up_command();
Command ps_command();
std::vector<Command> service_change_commands();

}  // namespace meseta::cli
