// Foreign words are subcommands of Docker, Nomad, Kubernetes and Slurm that have a different name
// in Meseta.
#pragma once

#include <span>
#include <string>

#include "cli/flags/command.hpp"

namespace meseta::cli {

// Returns a sentence that names the Meseta subcommand to use instead of `word`. Returns an empty
// string if `word` is not a known subcommand of another tool, or if this program lacks the
// equivalent.
[[nodiscard]] std::string foreign_word_advice(const std::string& word,
                                              std::span<const Command> commands);

}  // namespace meseta::cli
