// Command: a subcommand of meseta, with its flags and the function that runs it.
#pragma once

#include <cstdint>

#include "cli/flags/flags.hpp"

namespace meseta::cli {

// What a subcommand is for. `meseta help` lists them by purpose.
enum class Purpose : std::uint8_t { Simulate, Start, RunTasks, Inspect, Help, Operate, Services };

// Its name can have two words, such as `quota set`. Then the help of the first word lists it.
struct Command {
  Purpose purpose = Purpose::Help;
  const CommandLine* line = nullptr;
  // Returns the exit status.
  int (*run)(const Flags& flags) = nullptr;
};

}  // namespace meseta::cli
