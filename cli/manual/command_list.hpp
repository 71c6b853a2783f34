// The command list is the subcommands as help, man pages and completion show them.
#pragma once

#include <span>
#include <vector>

#include "cli/flags/command.hpp"
#include "cli/flags/help_text.hpp"

namespace meseta::cli {

inline constexpr const char* kIntroduction =
    "Meseta is a cluster scheduler. It simulates clusters, and runs tasks on real ones.";

// The subcommands of one word with their summaries, below a heading for each purpose.
[[nodiscard]] std::vector<HelpGroup> by_purpose(std::span<const Command> commands);

// The subcommands whose first word is this one, such as `quota set` for `quota`.
[[nodiscard]] std::vector<const CommandLine*> verbs_of(const CommandLine& line,
                                                       std::span<const Command> commands);

}  // namespace meseta::cli
