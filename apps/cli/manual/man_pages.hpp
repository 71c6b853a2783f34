// The man pages are the help of the program and of each subcommand, in the format of man(7).
#pragma once

#include <span>
#include <string>
#include <vector>

#include "cli/flags/command.hpp"

namespace meseta::cli {

struct ManPage {
  std::string file;  // The file name, such as `meseta-quota-set.1`.
  std::string text;
};

// Returns the man pages of the program and of each subcommand. The pages contain no date, so every
// build of a version produces identical pages.
[[nodiscard]] std::vector<ManPage> man_pages(std::span<const Command> commands,
                                             const std::string& version);

}  // namespace meseta::cli
