#include "cli/manual/command_reference.hpp"

#include <algorithm>
#include <map>
#include <string_view>
#include <vector>

#include "cli/manual/command_list.hpp"

namespace meseta::cli {

namespace {

// Masters and agents share flags only with `local`, so their sections stay complete.
constexpr int kCommonUsesMin = 5;

constexpr const char* kReferenceHead = R"(# Commands

<!-- Generated from the tables of flags by: meseta manual --markdown docs/reference -->

This page lists each subcommand of `meseta` with its flags, as `meseta help SUBCOMMAND` and the man pages do. `--flag value` and
`--flag=value` are the same, and so are `-` and `_` in the name of a flag.
)";

// Text by name.
using Descriptions = std::map<std::string, std::string>;

// Help texts mark code with backticks, as Markdown does. There only `|` has a meaning, in a table.
std::string markdown(const std::string& text) {
  std::string escaped;
  bool in_code = false;
  for (const char c : text) {
    if (c == '`') in_code = !in_code;
    const std::string_view special = in_code ? "|" : "|\\*<[";
    if (special.find(c) != std::string_view::npos) escaped += '\\';
    escaped += c == '\n' ? ' ' : c;
  }
  return escaped;
}

std::string command_link(const std::string& command) {
  std::string anchor = command;
  std::replace(anchor.begin(), anchor.end(), ' ', '-');
  return "[`" + command + "`](#meseta-" + anchor + ")";
}

std::string table_head(const std::string& first) {
  return "\n| " + first + " | meaning |\n|---|---|\n";
}

std::string table_row(const HelpEntry& entry) {
  return "| " + markdown("`" + entry.name + "`") + " | " + markdown(entry.text) + " |\n";
}

std::string table_of(const std::string& first, const Descriptions& descriptions) {
  std::string text = table_head(first);
  for (const auto& [name, about] : descriptions) text += table_row({name, about});
  return text;
}

// Of a flag with several descriptions, only the most frequent one is common.
Descriptions common_flags(std::span<const Command> commands) {
  std::map<std::string, std::map<std::string, int>> uses;
  for (const Command& command : commands) {
    for (const HelpGroup& group : flag_groups(*command.line)) {
      for (const auto& [name, text] : group.entries) ++uses[name][text];
    }
  }
  Descriptions common;
  for (const auto& [name, texts] : uses) {
    const auto most =
        std::max_element(texts.begin(), texts.end(),
                         [](const auto& a, const auto& b) { return a.second < b.second; });
    if (most->second >= kCommonUsesMin) common[name] = most->first;
  }
  return common;
}

std::string command_section(const CommandLine& line, const Descriptions& common) {
  std::string text = "\n## meseta " + line.command + "\n\n    " + usage_of(line) + "\n\n" +
                     markdown(line.summary) + "\n";
  if (!line.about.empty()) text += "\n" + markdown(line.about) + "\n";
  std::string shared;
  for (const auto& [heading, entries] : flag_groups(line)) {
    std::string rows;
    for (const HelpEntry& entry : entries) {
      const auto found = common.find(entry.name);
      if (found == common.end() || found->second != entry.text) {
        rows += table_row(entry);
      } else if (entry.name != "-h, --help") {
        shared += (shared.empty() ? "`" : ", `") + entry.name + "`";
      }
    }
    if (rows.empty()) continue;
    if (heading != "Flags") text += "\n**" + heading + "**\n";
    text += table_head("flag") + rows;
  }
  return shared.empty() ? text : text + "\n[Common flags](#common-flags): " + shared + ".\n";
}

std::string values_section(std::span<const Command> commands) {
  Descriptions kinds;
  for (const Command& command : commands) {
    for (const auto& [name, text] : value_kinds(*command.line)) kinds[name] = text;
  }
  return "\n## Values\n" + table_of("value", kinds);
}

std::string sources_section(std::span<const Command> commands) {
  std::map<std::string, std::string> users;  // The commands, by the paragraph that holds for them.
  for (const Command& command : commands) {
    const std::string paragraph = other_sources(*command.line);
    if (paragraph.empty()) continue;
    std::string& names = users[paragraph];
    names += (names.empty() ? "`" : ", `") + command.line->command + "`";
  }
  std::string text = users.empty() ? "" : "\n## Environment and files\n";
  for (const auto& [paragraph, names] : users) {
    text += "\n" + markdown(paragraph) + " This holds for " + names + ".\n";
  }
  return text;
}

}  // namespace

std::string command_reference(std::span<const Command> commands) {
  const Descriptions common = common_flags(commands);
  std::string index = "\n| purpose | subcommands |\n|---|---|\n";
  std::string sections;
  for (const auto& [purpose, entries] : by_purpose(commands)) {
    std::string links;
    for (const HelpEntry& entry : entries) {
      const auto command = std::find_if(commands.begin(), commands.end(), [&](const Command& one) {
        return one.line->command == entry.name;
      });
      std::vector<const CommandLine*> lines = verbs_of(*command->line, commands);
      lines.insert(lines.begin(), command->line);
      for (const CommandLine* line : lines) {
        links += (links.empty() ? "" : ", ") + command_link(line->command);
        sections += command_section(*line, common);
      }
    }
    index += "| " + purpose + " | " + links + " |\n";
  }
  return kReferenceHead + index + sections + "\n## Common flags\n\n" +
         "Each subcommand takes `--help`, and those of the others that its section names.\n" +
         table_of("flag", common) + values_section(commands) + sources_section(commands);
}

}  // namespace meseta::cli
