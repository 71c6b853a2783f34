// These functions decide which flags a subcommand's help shows by default, which it shows only with
// --all, and which are described only in `meseta help connection`.
#pragma once

#include <span>
#include <vector>

#include "cli/flags/command.hpp"

namespace meseta::cli {

// Returns true if the subcommand's help shows the flag even without --all.
[[nodiscard]] bool is_shown_by_default(const CommandLine& line, const Flag& flag);

// Returns the flags with which clients connect to a cluster. The list is empty if the program has
// no client subcommands.
[[nodiscard]] std::vector<Flag> connection_flags(std::span<const Command> commands);

// Returns true if `flags` contains a flag with the same names, description, range and default as
// `flag`.
[[nodiscard]] bool is_described_in(const std::vector<Flag>& flags, const Flag& flag);

}  // namespace meseta::cli
