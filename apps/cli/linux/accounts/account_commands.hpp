// This file declares the subcommands that manage accounts, machines and logins.
#pragma once

#include <vector>

#include "cli/flags/command.hpp"

namespace meseta::cli {

std::vector<Command> account_commands();
std::vector<Command> machine_commands();
std::vector<Command> login_commands();

}  // namespace meseta::cli
