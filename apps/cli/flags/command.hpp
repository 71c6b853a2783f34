// Command is a subcommand of `meseta`, with its flags and the function that runs it.
#pragma once

#include <cstdint>

#include "cli/flags/flags.hpp"

namespace meseta::cli {

// The category of a subcommand. `meseta help` groups the subcommands by category.
enum class Purpose : std::uint8_t { Simulate, Start, RunTasks, Inspect, Help, Operate, Services };

// A subcommand. Its name can have two words, such as `quota set`, in which case `meseta help quota`
// lists it.
struct Command {
  Purpose purpose = Purpose::Help;
  const CommandLine* line = nullptr;
  // Runs the subcommand and returns the exit status.
  int (*run)(const Flags& flags) = nullptr;
};

}  // namespace meseta::cli
