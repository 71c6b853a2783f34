// Foreign words are subcommands of Docker, Nomad, Kubernetes and Slurm that Meseta names otherwise.
#pragma once

#include <span>
#include <string>

#include "cli/flags/command.hpp"

namespace meseta::cli {

// What to use instead. Empty: it is no such word, or the program lacks the subcommand for it.
[[nodiscard]] std::string foreign_word_advice(const std::string& word,
                                              std::span<const Command> commands);

}  // namespace meseta::cli
