#include <algorithm>

#include "cli/commands.hpp"
#include "cli/flags/exit_status.hpp"
#include "cli/flags/flag_sources.hpp"
#include "cli/flags/help_text.hpp"
#include "cli/manual/command_list.hpp"
#include "cli/manual/examples.hpp"
#include "cli/manual/flag_choice.hpp"
#include "text/terminal.hpp"

namespace meseta::cli {

namespace {

std::string help_paragraph(const std::string& text) {
  return text.empty() ? "" : "\n" + wrapped(text, {.width = help_width()});
}

std::string program_help() {
  std::string more =
      "`meseta help SUBCOMMAND` shows examples and common flags; --all adds the rest.";
  if (!connection_flags(commands()).empty()) {
    more +=
        "\n`meseta help connection` explains how subcommands reach a cluster.\n`meseta help "
        "mesos-master` explains how to run with Apache Mesos flags.\nTo begin: meseta execute "
        "--command 'echo hello'";
  }
  return "Usage: meseta SUBCOMMAND [FLAGS]\n" + help_paragraph(kIntroduction) + "\n" + overview() +
         help_paragraph(more);
}

std::string connection_help(const CommandLine& connection) {
  return wrapped(kAboutConnections, {.width = help_width()}) + examples_help("connection") +
         flags_help(connection, help_width()) + help_paragraph(other_sources(connection));
}

std::string verbs_help(const CommandLine& line) {
  std::vector<HelpEntry> entries;
  std::size_t longest = 0;
  for (const CommandLine* verb : verbs_of(line, commands())) {
    entries.push_back({verb->command + " " + verb->argument, verb->summary});
    longest = std::max(longest, entries.back().name.size());
  }
  if (entries.empty()) return {};
  return "\nSubcommands:\n" + two_columns(entries, {.column = longest + 4, .width = help_width()});
}

int help(const Flags& flags) {
  const std::string& name = flags.argument();
  if (name.empty()) return print_out(program_help(), Met);
  for (const Command& command : commands()) {
    if (command.line->command == name) return print_out(help_of(command, flags.has("all")), Met);
  }
  const CommandLine connection{.flags = connection_flags(commands())};
  if (name != "connection" || connection.flags.empty()) return bad_input(unknown_subcommand(name));
  return print_out(connection_help(connection), Met);
}

}  // namespace

std::size_t help_width() { return std::min<std::size_t>(terminal().width, 100); }

std::string help_of(const Command& command, bool with_all_flags) {
  const CommandLine& line = *command.line;
  CommandLine shown = line;
  std::string more;
  if (is_client(line)) {
    const std::vector<Flag> connection = connection_flags(commands());
    std::erase_if(shown.flags, [&](const Flag& flag) { return is_described_in(connection, flag); });
    more = "Flags for the address, credential and TLS: meseta help connection";
  }
  if (!with_all_flags) {
    const std::size_t hidden = std::erase_if(
        shown.flags, [&](const Flag& flag) { return !is_shown_by_default(line, flag); });
    if (hidden > 0) {
      more = "More flags (" + std::to_string(hidden) + "): meseta help " + line.command + " --all" +
             (more.empty() ? "" : "\n" + more);
    }
    // Only a few of a daemon's flags are still shown, and nearly each would be alone under its
    // heading. So the headings are dropped.
    if (line.configurable) {
      for (Flag& flag : shown.flags) flag.group.clear();
    }
  }
  return help_head(line, help_width()) + verbs_help(line) + examples_help(line.command) +
         flags_help(shown, help_width()) +
         help_paragraph(is_client(line) ? "" : other_sources(line)) + help_paragraph(more);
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
  static const CommandLine kLine{
      .command = "help",
      .argument = "SUBCOMMAND",
      .argument_optional = true,
      .summary = "Describe a subcommand and its flags.",
      .flags = {{.name = "all", .help = "Also show the flags that are rarely needed."}}};
  return {Purpose::Help, &kLine, help};
}

}  // namespace meseta::cli
