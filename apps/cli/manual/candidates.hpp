// Candidates are what a shell offers for a flag's value or for an argument.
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
  std::string words;  // Separated by blanks. Empty: the shell offers nothing.
};

// They follow from the name that the value has in help, such as FILE, DIR or `sim|linux`.
[[nodiscard]] Candidates value_candidates(const std::string& name);

// For the first word after a subcommand.
[[nodiscard]] Candidates argument_candidates(const CommandLine& line,
                                             std::span<const Command> commands);

// The subcommands of one word.
[[nodiscard]] Candidates command_candidates(std::span<const Command> commands);

// Whether the next word is the flag's value.
[[nodiscard]] bool needs_value(const Flag& flag);

// With dashes: the name, the alias, the letter, and `--no-NAME` of a flag that is true or false.
[[nodiscard]] std::vector<std::string> spellings_of(const Flag& flag);

}  // namespace meseta::cli
