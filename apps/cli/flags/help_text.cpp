#include "cli/flags/help_text.hpp"

#include <algorithm>

#include "cli/flags/flag_sources.hpp"

namespace meseta::cli {

namespace {

constexpr std::size_t kIndent = 2;  // The indentation of the names, in spaces.
// The last column at which descriptions may start. If the names are too long for that, each
// description starts on the line below its name.
constexpr std::size_t kColumnMax = 32;
// The column at which a description starts if it is below its name.
constexpr std::size_t kColumnBelow = 6;

// Returns the flag's names as the help shows them, such as `-f, --follow` or `--logging-level,
// --log-level LEVEL`.
std::string label(const Flag& flag) {
  std::string text = flag.letter.empty() ? "" : "-" + flag.letter + ", ";
  text += "--" + flag.name;
  if (!flag.alias.empty()) text += ", --" + flag.alias;
  return flag.value.empty() ? text : text + " " + flag.value;
}

std::string description(const Flag& flag) {
  std::string text = flag.help;
  if (!flag.range.empty()) text += " Range: " + flag.range + ".";
  if (!flag.standard.empty()) text += " Default: " + flag.standard + ".";
  if (flag.repeatable) text += " Can be repeated.";
  return text;
}

std::size_t column_beside(const std::vector<Flag>& flags) {
  std::size_t longest = 0;
  for (const Flag& flag : flags) longest = std::max(longest, label(flag).size());
  const std::size_t column = kIndent + longest + 2;
  return column > kColumnMax ? kColumnBelow : column;
}

}  // namespace

std::string two_columns(const std::vector<HelpEntry>& entries, TextLayout texts) {
  std::string lines;
  for (const auto& [name, text] : entries) {
    std::string first(kIndent, ' ');
    first += name;
    std::string rest = wrapped(text, texts);
    if (first.size() + 2 > texts.column) {
      first += '\n';
    } else {
      rest.erase(0, first.size());
    }
    lines += first + rest;
  }
  return lines;
}

std::string usage_of(const CommandLine& line) {
  std::string usage = "meseta " + line.command;
  if (!line.argument.empty()) {
    usage += line.argument_optional ? " [" + line.argument + "]" : " " + line.argument;
  }
  if (line.may_take_command) return usage + " [FLAGS] [-- COMMAND [ARGUMENT...]]";
  return usage + (line.takes_command ? " [FLAGS] -- COMMAND [ARGUMENT...]" : " [FLAGS]");
}

std::vector<Flag> flags_with_help(const CommandLine& line) {
  std::vector<Flag> flags = line.flags;
  flags.push_back({.name = "help",
                   .help = "Print this help.",
                   .letter = "h",
                   .group = flags.empty() ? "" : flags.front().group});
  return flags;
}

std::vector<HelpGroup> flag_groups(const CommandLine& line) {
  std::vector<HelpGroup> groups;
  for (const Flag& flag : flags_with_help(line)) {
    const std::string heading = flag.group.empty() ? "Flags" : flag.group;
    auto group = std::find_if(groups.begin(), groups.end(),
                              [&](const HelpGroup& known) { return known.heading == heading; });
    if (group == groups.end()) group = groups.insert(group, {heading, {}});
    group->entries.push_back({label(flag), description(flag)});
  }
  return groups;
}

std::vector<HelpEntry> value_kinds(const CommandLine& line) {
  const std::vector<HelpEntry> kinds{
      {std::string(kBool), "true or false. --no-X is the same as --X=false."},
      {std::string(kBytes), "A size such as 4096, 512KB or 1GB. 1KB is 1024 bytes."},
      {std::string(kDuration), "A number with a unit, such as 500ms, 10s, 5m, 2h or 7d."},
      {std::string(kEntries), "NAME:VALUE entries, separated by ';'."},
      {std::string(kJson), "JSON text, or the path of a file that contains it."}};
  std::vector<HelpEntry> used;
  for (const HelpEntry& kind : kinds) {
    const bool occurs = std::any_of(line.flags.begin(), line.flags.end(),
                                    [&](const Flag& flag) { return flag.value == kind.name; });
    if (occurs) used.push_back(kind);
  }
  if (line.argument == kScenarioArgument) {
    used.push_back({line.argument,
                    "A YAML file or, if no such file exists, the name of a bundled scenario, such "
                    "as quickstart. An unknown name prints the list of bundled scenarios."});
  }
  return used;
}

std::string other_sources(const CommandLine& line) {
  if (is_client(line)) {
    return "--master, --credential, --request-timeout and the --ssl-* flags can also be set in the "
           "environment (for --master, MESETA_MASTER or MESOS_MASTER) or in the --config file (for "
           "example, `master: 127.0.0.1:5050`). The command line takes precedence over the "
           "environment, and the environment over the file.";
  }
  if (!line.configurable) return {};
  return "Flags can also be set in the environment (for --work-dir, MESETA_WORK_DIR or "
         "MESOS_WORK_DIR) or in the --config file (for example, `work-dir: DIR`). The command line "
         "takes precedence over the environment, and the environment over the file.";
}

std::string help_head(const CommandLine& line, std::size_t width) {
  std::string text = "Usage: " + usage_of(line) + "\n\n" + wrapped(line.summary, {.width = width});
  if (!line.about.empty()) text += "\n" + wrapped(line.about, {.width = width});
  return text;
}

std::string flags_help(const CommandLine& line, std::size_t width) {
  std::string text;
  const std::size_t column = column_beside(flags_with_help(line));
  for (const auto& [heading, entries] : flag_groups(line)) {
    text += "\n" + heading + ":\n" + two_columns(entries, {.column = column, .width = width});
  }
  if (const auto kinds = value_kinds(line); !kinds.empty()) {
    text += "\nValues:\n" + two_columns(kinds, {.column = 12, .width = width});
  }
  return text;
}

std::string help_text(const CommandLine& line, std::size_t width) {
  std::string text = help_head(line, width) + flags_help(line, width);
  if (const std::string sources = other_sources(line); !sources.empty()) {
    text += "\n" + wrapped(sources, {.width = width});
  }
  return text;
}

}  // namespace meseta::cli
