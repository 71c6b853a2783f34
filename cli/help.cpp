#include <algorithm>

#include "cli/commands.hpp"
#include "cli/flags/exit_status.hpp"
#include "cli/flags/help_text.hpp"
#include "cli/manual/command_list.hpp"
#include "text/terminal.hpp"

namespace meseta::cli {

namespace {

int help(const Flags& flags) {
  const std::size_t width = help_width();
  const std::string& name = flags.argument();
  if (name.empty()) {
    const bool runs_tasks =
        std::any_of(commands().begin(), commands().end(),
                    [](const Command& one) { return one.line->command == "execute"; });
    return print_out("Usage: meseta SUBCOMMAND [FLAGS]\n\n" +
                         wrapped(kIntroduction, {.width = width}) + "\n" + overview() +
                         "\n`meseta help SUBCOMMAND` describes a subcommand and its flags.\n" +
                         (runs_tasks ? "To begin: meseta execute --command 'echo hello'\n" : ""),
                     Met);
  }
  const auto known = std::find_if(commands().begin(), commands().end(),
                                  [&](const Command& one) { return one.line->command == name; });
  if (known == commands().end()) return bad_input(unknown_subcommand(name));
  return print_out(help_of(*known), Met);
}

}  // namespace

std::size_t help_width() { return std::min<std::size_t>(terminal().width, 100); }

std::string help_of(const Command& command) {
  std::vector<HelpEntry> entries;
  std::size_t longest = 0;
  for (const CommandLine* verb : verbs_of(*command.line, commands())) {
    entries.push_back({verb->command + " " + verb->argument, verb->summary});
    longest = std::max(longest, entries.back().name.size());
  }
  std::string text = help_text(*command.line, help_width());
  if (entries.empty()) return text;
  return text.insert(
      text.find("\nFlags:\n"),
      "\nSubcommands:\n" + two_columns(entries, {.column = longest + 4, .width = help_width()}));
}

std::string overview() {
  std::string text;
  for (const auto& [heading, entries] : by_purpose(commands())) {
    text += std::string(text.empty() ? "" : "\n") + heading + ":\n" +
            two_columns(entries, {.column = 16, .width = help_width()});
  }
  return text;
}

Command help_command() {
  static const CommandLine kLine{.command = "help",
                                 .argument = "SUBCOMMAND",
                                 .argument_optional = true,
                                 .summary = "Describe a subcommand and its flags."};
  return {Purpose::Help, &kLine, help};
}

}  // namespace meseta::cli
