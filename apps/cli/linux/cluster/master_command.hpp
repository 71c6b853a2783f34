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

// A function that carries out a subcommand and returns the text to print on stdout.
using MasterAction = Result<std::string> (*)(MasterQuery& master, const Flags& flags);

// Connects to the master that `flags` name, runs `action`, prints its text or its error, and
// returns the exit status.
int run_with_master(MasterAction action, const Flags& flags);

// Returns a subcommand that runs `Action` and prints its result. The flags for connecting to a
// master are added to `line`.
template <MasterAction Action>
Command command_of(CommandLine line, Purpose purpose = Purpose::Operate) {
  static const CommandLine kLine = MasterQuery::with_connection_flags(std::move(line));
  return {purpose, &kLine, [](const Flags& flags) { return run_with_master(Action, flags); }};
}

// Like command_of(), but for an action that prints its own output and returns the exit status.
template <Result<int> (*Action)(MasterQuery&, const Flags&)>
Command command_with_status(CommandLine line) {
  static const CommandLine kLine = MasterQuery::with_connection_flags(std::move(line));
  return {Purpose::Operate, &kLine, [](const Flags& flags) {
            auto master = MasterQuery::of(flags);
            const Result<int> status =
                master ? Action(*master, flags) : refuse(master.error().message);
            return status ? *status : bad_input(without_controls(status.error().message));
          }};
}

// Returns `text` as one line of output: control characters are replaced by `?`, and a newline is
// appended.
[[nodiscard]] std::string report_line(const std::string& text);
// Splits a comma-separated argument such as `a,b` into names. Fails if a name is empty or contains
// a space.
[[nodiscard]] Result<std::vector<std::string>> listed_names(const std::string& text);

// Returns a shortened list such as `a, b, c and 7 more`, which shows at most 10 names. `count` is
// the total number of names, and `names` may hold only the first few of them.
[[nodiscard]] std::string first_names(std::vector<std::string> names, std::size_t count);

}  // namespace meseta::cli
