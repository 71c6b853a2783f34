// The command list is the subcommands as help, man pages and completion show them.
#pragma once

#include <span>
#include <vector>

#include "cli/flags/command.hpp"
#include "cli/flags/help_text.hpp"

namespace meseta::cli {

inline constexpr const char* kIntroduction =
    "Meseta is a cluster scheduler. It keeps services and jobs running on your machines, and "
    "simulates clusters to plan and test them.";

inline constexpr const char* kAboutConnections =
    "Subcommands that talk to a cluster share these flags. You need none of them after `meseta "
    "init` or `meseta login`. Without a login, most of them use the cluster of `meseta local`.";

// Null: there is no such subcommand.
[[nodiscard]] const CommandLine* line_named(const std::string& name,
                                            std::span<const Command> commands);

// The subcommands of one word with their summaries, below a heading for each purpose. Those that
// a newcomer needs come first, below a heading of their own.
[[nodiscard]] std::vector<HelpGroup> by_purpose(std::span<const Command> commands);

// The subcommands whose first word is this one, such as `quota set` for `quota`.
[[nodiscard]] std::vector<const CommandLine*> verbs_of(const CommandLine& line,
                                                       std::span<const Command> commands);

}  // namespace meseta::cli
