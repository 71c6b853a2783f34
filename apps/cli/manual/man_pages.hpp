// The man pages are the help of the program and of each subcommand, in the format of man(7).
#pragma once

#include <span>
#include <string>
#include <vector>

#include "cli/flags/command.hpp"

namespace meseta::cli {

struct ManPage {
  std::string file;  // `meseta-quota-set.1`
  std::string text;
};

// They have no date, so each build of a version gives the same pages.
[[nodiscard]] std::vector<ManPage> man_pages(std::span<const Command> commands,
                                             const std::string& version);

}  // namespace meseta::cli
