// The command reference is the help of all subcommands as one page in Markdown.
#pragma once

#include <span>
#include <string>

#include "cli/flags/command.hpp"

namespace meseta::cli {

// Returns the text of docs/reference/commands.md. Flags that several subcommands share are
// described only once.
[[nodiscard]] std::string command_reference(std::span<const Command> commands);

}  // namespace meseta::cli
