// The flag choice is which flags help shows at once, which with --all, and which in one place only.
#pragma once

#include <span>
#include <vector>

#include "cli/flags/command.hpp"

namespace meseta::cli {

// Whether help shows the flag without --all.
[[nodiscard]] bool is_shown_at_once(const CommandLine& line, const Flag& flag);

// The flags with which clients reach a cluster. Empty: the program has no client.
[[nodiscard]] std::vector<Flag> connection_flags(std::span<const Command> commands);

// Whether one of `flags` has the same names, meaning, range and default.
[[nodiscard]] bool is_described_in(const std::vector<Flag>& flags, const Flag& flag);

}  // namespace meseta::cli
