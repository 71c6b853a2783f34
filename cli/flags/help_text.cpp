#include "cli/flags/help_text.hpp"

#include <algorithm>
#include <utility>

#include "cli/flags/flag_sources.hpp"

namespace meseta::cli {

namespace {

constexpr std::size_t kIndent = 2;       // Of names.
constexpr std::size_t kColumnMax = 32;   // With longer names each text is below its name.
constexpr std::size_t kColumnBelow = 6;  // Where it begins then.

// `-f, --follow`, `--logging-level, --log-level LEVEL`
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

// The headings of flags, in the order in which they first occur, with what is below each.
using Groups = std::vector<std::pair<std::string, std::vector<HelpEntry>>>;

Groups grouped(const std::vector<Flag>& flags) {
  Groups groups;
  for (const Flag& flag : flags) {
    const std::string heading = flag.group.empty() ? "Flags" : flag.group;
    auto group = std::find_if(groups.begin(), groups.end(),
                              [&](const auto& known) { return known.first == heading; });
    if (group == groups.end()) group = groups.insert(group, {heading, {}});
    group->second.push_back({label(flag), description(flag)});
  }
  return groups;
}

std::size_t column_beside(const std::vector<Flag>& flags) {
  std::size_t longest = 0;
  for (const Flag& flag : flags) longest = std::max(longest, label(flag).size());
  const std::size_t column = kIndent + longest + 2;
  return column > kColumnMax ? kColumnBelow : column;
}

// What the names of values mean, of those that occur.
std::string values_text(const CommandLine& line, std::size_t width) {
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
  if (used.empty()) return {};
  return "\nValues:\n" + two_columns(used, {.column = 12, .width = width});
}

}  // namespace

std::string wrapped(const std::string& text, TextLayout layout) {
  std::string lines;
  std::string line;
  const auto end_line = [&] {
    if (!line.empty()) lines += std::string(layout.column, ' ') + line;
    lines += '\n';
    line.clear();
  };
  for (std::size_t at = 0; at < text.size();) {
    const std::size_t end = std::min(text.find_first_of(" \n", at), text.size());
    const std::string word = text.substr(at, end - at);
    if (!line.empty() && layout.column + line.size() + 1 + word.size() > layout.width) end_line();
    line += (line.empty() ? "" : " ") + word;
    if (end < text.size() && text[end] == '\n') end_line();
    at = end + 1;
  }
  if (!line.empty()) end_line();
  return lines;
}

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

std::string help_text(const CommandLine& line, std::size_t width) {
  std::string usage = "Usage: meseta " + line.command;
  if (!line.argument.empty()) {
    usage += line.argument_optional ? " [" + line.argument + "]" : " " + line.argument;
  }
  usage += line.takes_command ? " [FLAGS] -- COMMAND [ARGUMENT...]" : " [FLAGS]";
  std::string text = usage + "\n\n" + wrapped(line.summary, {.width = width});
  if (!line.about.empty()) text += "\n" + wrapped(line.about, {.width = width});

  std::vector<Flag> flags = line.flags;
  flags.push_back({.name = "help",
                   .help = "Print this help.",
                   .letter = "h",
                   .group = flags.empty() ? "" : flags.front().group});
  const std::size_t column = column_beside(flags);
  for (const auto& [heading, entries] : grouped(flags)) {
    text += "\n" + heading + ":\n" + two_columns(entries, {.column = column, .width = width});
  }
  text += values_text(line, width);
  if (is_client(line)) {
    text += "\n" + wrapped(
                       "--master, --credential and the TLS flags can also be set in the "
                       "environment, such as --master by MESETA_MASTER or MESOS_MASTER, and in the "
                       "file given by --config, such as `master: 127.0.0.1:5050`. The command line "
                       "takes precedence over the environment, and the environment over the file.",
                       {.width = width});
  }
  if (line.configurable) {
    text += "\n" + wrapped(
                       "Flags can also be set in the environment, such as --work-dir by "
                       "MESETA_WORK_DIR or MESOS_WORK_DIR, and in the file given by --config, "
                       "such as `work-dir: DIR`. The command line takes precedence over the "
                       "environment, and the environment over the file.",
                       {.width = width});
  }
  return text;
}

}  // namespace meseta::cli
