// The subcommands of this program, in the order in which `meseta help` lists them.
#pragma once

#include <span>

#include "cli/flags/command.hpp"

namespace meseta::cli {

[[nodiscard]] std::span<const Command> commands();

// Adds a subcommand before `help` and `version`. Call it before run_meseta().
void add_command(const Command& command);

Command completion_command();
Command manual_command();
Command help_command();
Command version_command();

// In columns: the terminal's, but at most 100, as longer lines are hard to read.
[[nodiscard]] std::size_t help_width();
// The list of subcommands that `meseta help` prints.
[[nodiscard]] std::string overview();

// The help of a subcommand, with a list of those whose names begin with its own.
[[nodiscard]] std::string help_of(const Command& command);

// The error about an unknown subcommand, with the most similar one.
[[nodiscard]] std::string unknown_subcommand(const std::string& name);

}  // namespace meseta::cli
