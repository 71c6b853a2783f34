// A master command is a subcommand that makes requests to a master, and prints a text or an error.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "cli/flags/command.hpp"
#include "cli/flags/exit_status.hpp"
#include "cli/linux/cluster/master_query.hpp"
#include "text/screen.hpp"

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

// The same for an action that prints by itself, and returns the exit status.
template <Result<int> (*Action)(MasterQuery&, const Flags&)>
Command command_with_status(CommandLine line) {
  static const CommandLine kLine = MasterQuery::connected(std::move(line));
  return {Purpose::Operate, &kLine, [](const Flags& flags) {
            auto master = MasterQuery::of(flags);
            const Result<int> status =
                master ? Action(*master, flags) : refuse(master.error().message);
            return status ? *status : bad_input(without_controls(status.error().message));
          }};
}

// The line that tells what was done.
[[nodiscard]] std::string report_line(const std::string& text);
// The names in an argument such as `a,b`. An empty one is an error.
[[nodiscard]] Result<std::vector<std::string>> listed_names(const std::string& text);

// Returns a text such as `a, b, c and 7 more`, given at least the first names and the number of
// all.
[[nodiscard]] std::string first_names(std::vector<std::string> names, std::size_t count);

}  // namespace meseta::cli
