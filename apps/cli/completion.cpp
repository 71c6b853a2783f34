// `meseta completion`: prints the completion script of a shell.
#include "cli/commands.hpp"
#include "cli/flags/exit_status.hpp"
#include "cli/manual/bash_completion.hpp"
#include "cli/manual/zsh_completion.hpp"

namespace meseta::cli {

namespace {

int print_completion(const Flags& flags) {
  const std::string& shell = flags.argument();
  if (shell == "bash") return print_out(bash_completion(commands()), Met);
  if (shell == "zsh") return print_out(zsh_completion(commands()), Met);
  return bad_input(invalid_value("completion", shell, "bash or zsh").error().message);
}

}  // namespace

Command completion_command() {
  static const CommandLine kLine{
      .command = "completion",
      .argument = "bash|zsh",
      .summary = "Print the completion script for a shell.",
      .about = "The bash and zsh scripts are both installed with Meseta."};
  return {Purpose::Help, &kLine, print_completion};
}

}  // namespace meseta::cli
