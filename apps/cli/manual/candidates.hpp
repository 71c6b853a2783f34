// Candidates are the completions that a shell offers for a flag's value or for an argument.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "cli/flags/command.hpp"

namespace meseta::cli {

struct Candidates {
  enum class Kind : std::uint8_t { Words, Files, Folders };
  Kind kind = Kind::Words;
  // The words to offer, separated by spaces. With Kind::Words, empty means that the shell offers
  // nothing.
  std::string words;
};

// Returns the completions for a value. They are derived from the value's placeholder in the help,
// such as FILE, DIR or `sim|linux`.
[[nodiscard]] Candidates value_candidates(const std::string& name);

// Returns the completions for the first word after a subcommand.
[[nodiscard]] Candidates argument_candidates(const CommandLine& line,
                                             std::span<const Command> commands);

// Returns the names of all one-word subcommands as completions.
[[nodiscard]] Candidates command_candidates(std::span<const Command> commands);

// Returns true if the word that follows the flag is the flag's value.
[[nodiscard]] bool needs_value(const Flag& flag);

// Returns all ways to write the flag, including the dashes: its name, its alias, its letter, and
// `--no-NAME` for a boolean flag.
[[nodiscard]] std::vector<std::string> spellings_of(const Flag& flag);

}  // namespace meseta::cli
