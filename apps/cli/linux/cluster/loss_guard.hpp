// The loss guard is the one place where a command asks before it ends data or an application.
// loss.hpp has the rules, and command_effects.hpp says which commands must use the guard.
#pragma once

#include <string_view>

#include "cli/flags/flags.hpp"
#include "cli/linux/cluster/loss.hpp"

namespace meseta::cli {

// Returns the flag --yes as `command` needs it.
[[nodiscard]] Flag yes_flag(std::string_view command);

// Lists the loss on stderr, and asks if the rules say so. After an error, the command must change
// nothing.
[[nodiscard]] Result<void> guard_loss(std::string_view command, const Flags& flags,
                                      const Loss& loss);

}  // namespace meseta::cli
