// These functions look up and group the subcommands for the help, the man pages and shell
// completion.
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
    "init` or `meseta login`. Without a login, most of them use the cluster that `meseta local` "
    "starts.";

// Returns the CommandLine of the subcommand `name`, or null if there is no such subcommand.
[[nodiscard]] const CommandLine* line_named(const std::string& name,
                                            std::span<const Command> commands);

// Returns the one-word subcommands and their summaries, with one group for each Purpose. The
// subcommands that a new user needs come first, in a separate group.
[[nodiscard]] std::vector<HelpGroup> by_purpose(std::span<const Command> commands);

// Returns the two-word subcommands that begin with the name of `line`, such as `quota set` for
// `quota`.
[[nodiscard]] std::vector<const CommandLine*> verbs_of(const CommandLine& line,
                                                       std::span<const Command> commands);

}  // namespace meseta::cli
