// A master command is a subcommand that makes requests to a master, and prints a text or an error.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "cli/flags/command.hpp"
#include "cli/linux/cluster/master_query.hpp"

namespace meseta::cli {

// Returns what to print.
using MasterAction = Result<std::string> (*)(MasterQuery& master, const Flags& flags);

// Returns the exit status.
int run_with_master(MasterAction action, const Flags& flags);

// The line gets the flags of the connection.
template <MasterAction Action>
Command command_of(CommandLine line, Purpose purpose = Purpose::Operate) {
  static const CommandLine kLine = MasterQuery::connected(std::move(line));
  return {purpose, &kLine, [](const Flags& flags) { return run_with_master(Action, flags); }};
}

// The line that tells what was done.
[[nodiscard]] std::string report_line(const std::string& text);
// Whether a person sees a question, and can answer it.
[[nodiscard]] bool can_ask();
[[nodiscard]] bool agrees(const std::string& question);
// The names in an argument such as `a,b`. An empty one is an error.
[[nodiscard]] Result<std::vector<std::string>> listed_names(const std::string& text);

}  // namespace meseta::cli
