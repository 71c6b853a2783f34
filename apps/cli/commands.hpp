// This file declares the list of the program's subcommands, and the functions that write their
// help. commands() returns the subcommands in the order in which `meseta help` lists them.
#pragma once

#include <span>

#include "cli/flags/command.hpp"

namespace meseta::cli {

[[nodiscard]] std::span<const Command> commands();

// Adds a subcommand to the list, before `help` and `version`. Call this before run_meseta().
void add_command(const Command& command);

Command completion_command();
Command manual_command();
Command help_command();
Command version_command();

// Returns the width of help texts in columns. This is the width of the terminal, but at most 100,
// because longer lines are hard to read.
[[nodiscard]] std::size_t help_width();
// Returns the list of subcommands that `meseta help` prints.
[[nodiscard]] std::string overview();

// Returns the help of a subcommand. For a subcommand such as `quota`, the help also lists the
// two-word subcommands that begin with its name, such as `quota set`. The flags for connecting to a
// cluster are omitted, because `meseta help connection` describes them.
[[nodiscard]] std::string help_of(const Command& command, bool with_all_flags = false);

// Returns the error message for an unknown subcommand. If possible, the message suggests the
// subcommand that the user probably meant.
[[nodiscard]] std::string unknown_subcommand(const std::string& name);

}  // namespace meseta::cli
