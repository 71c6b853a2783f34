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

// The help of a subcommand, with a list of those whose names begin with its own. It leaves the
// flags of a connection to `meseta help connection`.
[[nodiscard]] std::string help_of(const Command& command, bool with_all_flags = false);

// The error about an unknown subcommand, with the one that was probably meant.
[[nodiscard]] std::string unknown_subcommand(const std::string& name);

}  // namespace meseta::cli
