// This file declares the subcommands that work with a running cluster, and `meseta execute`, which
// runs one task.
#pragma once

#include <vector>

#include "cli/flags/command.hpp"

namespace meseta::cli {

Command execute_command();
Command kill_command();
Command state_command();
Command agents_command();
Command frameworks_command();
Command tasks_command();
Command roles_command();
Command masters_command();
Command containers_command();
Command top_command();
Command events_command();
Command volumes_command();
Command teardown_command();
std::vector<Command> quota_commands();
std::vector<Command> weights_commands();
std::vector<Command> reservation_commands();
std::vector<Command> volume_change_commands();
std::vector<Command> drain_commands();
std::vector<Command> maintenance_commands();
std::vector<Command> access_commands();

}  // namespace meseta::cli
