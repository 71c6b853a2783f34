// The loss guard is the only place where a command asks for confirmation before it destroys data or
// an application. loss.hpp has the rules, and command_effects.hpp says which commands must use the
// guard.
#pragma once

#include <string_view>

#include "cli/flags/flags.hpp"
#include "cli/linux/cluster/loss.hpp"

namespace meseta::cli {

// Returns the definition of the --yes flag, with the help text that applies to `command`.
[[nodiscard]] Flag yes_flag(std::string_view command);

// Lists the loss on stderr, and asks for confirmation if the rules in loss.hpp require it. If this
// function returns an error, the command must not change anything.
[[nodiscard]] Result<void> guard_loss(std::string_view command, const Flags& flags,
                                      const Loss& loss);

}  // namespace meseta::cli
