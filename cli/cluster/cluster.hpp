// The subcommands that use a running cluster, and `execute`, which runs one task.
#pragma once

#include "cli/flags/command.hpp"

namespace meseta::cli {

Command execute_command();
Command exec_command();
Command logs_command();
Command kill_command();
Command state_command();
Command agents_command();
Command frameworks_command();
Command tasks_command();
Command roles_command();
Command containers_command();

}  // namespace meseta::cli
