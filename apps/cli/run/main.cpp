// This program contains only `meseta run`. In a fresh clone, it builds much faster than the full
// `meseta`.
#include <string>
#include <vector>

#include "cli/flags/exit_status.hpp"
#include "cli/run/run.hpp"

int main(int argc, char** argv) {
  namespace cli = meseta::cli;
  const std::vector<std::string> arguments(argv, argv + argc);
  if (arguments.size() != 3 || arguments[1] != "run" || arguments[2].starts_with('-')) {
    return cli::bad_input("expected `run FILE`; use build/meseta for flags and other subcommands");
  }
  const cli::Command command = cli::run_command();
  const auto flags = cli::parse_flags(*command.line, std::span(arguments).subspan(2));
  return flags ? command.run(*flags) : cli::bad_input(flags.error().message);
}
