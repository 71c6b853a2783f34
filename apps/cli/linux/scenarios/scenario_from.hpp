// `meseta scenario from` is the command that writes a scenario that models a real cluster.
#pragma once

#include <vector>

#include "cli/flags/command.hpp"

namespace meseta::cli {

[[nodiscard]] std::vector<Command> scenario_commands();

}  // namespace meseta::cli
