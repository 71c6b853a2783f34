// zsh_completion() returns the script with which zsh completes subcommands, flags and their values.
#pragma once

#include <span>
#include <string>

#include "cli/flags/command.hpp"

namespace meseta::cli {

[[nodiscard]] std::string zsh_completion(std::span<const Command> commands);

}  // namespace meseta::cli
