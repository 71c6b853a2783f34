// bash_completion() returns the script with which bash completes subcommands, flags and their
// values.
#pragma once

#include <span>
#include <string>

#include "cli/flags/command.hpp"

namespace meseta::cli {

[[nodiscard]] std::string bash_completion(std::span<const Command> commands);

}  // namespace meseta::cli
