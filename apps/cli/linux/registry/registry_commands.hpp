// This file declares the commands `meseta registry backup`, `restore` and `copy`.
#pragma once

#include <vector>

#include "cli/flags/command.hpp"

namespace meseta::cli {

[[nodiscard]] std::vector<Command> registry_commands();

}  // namespace meseta::cli
