#include "cli/manual/command_reference.hpp"

#include <algorithm>
#include <map>
#include <string_view>
#include <vector>

#include "cli/flags/flag_sources.hpp"
#include "cli/manual/command_list.hpp"
#include "cli/manual/examples.hpp"
#include "cli/manual/flag_choice.hpp"

namespace meseta::cli {

namespace {

// If at least this many subcommands describe a flag identically, the flag is described only once,
// in the section "Common flags".
constexpr int kCommonUsesMin = 2;

constexpr const char* kReferenceHead = R"(# Commands

<!-- Generated from the tables of flags by: meseta manual --markdown docs/reference -->

This page lists each subcommand of `meseta` with examples and all its flags. `--flag value` and `--flag=value` are the same, and so are
`-` and `_` in the name of a flag. Where a section describes a flag and also links to a description, its own description applies.
)";

// Maps the name of a flag or value type to its description.
using Descriptions = std::map<std::string, std::string>;

// Escapes the Markdown characters in a help text. Text between backticks is left unchanged, because
// help texts mark code in the same way as Markdown.
std::string markdown(const std::string& text) {
  std::string escaped;
  bool in_code = false;
  for (const char c : text) {
    if (c == '`') in_code = !in_code;
    if (!in_code && std::string_view("\\*[").find(c) != std::string_view::npos) escaped += '\\';
    escaped += !in_code && c == '<' ? "&lt;" : std::string(1, c);
  }
  return escaped;
}

std::string command_link(const std::string& command) {
  std::string anchor = command;
  std::replace(anchor.begin(), anchor.end(), ' ', '-');
  return "[`" + command + "`](#meseta-" + anchor + ")";
}

std::string list_item(const HelpEntry& entry) {
  return "- `" + entry.name + "`: " + markdown(entry.text) + "\n";
}

std::string described_list(const Descriptions& descriptions) {
  std::string text = "\n";
  for (const auto& [name, about] : descriptions) text += list_item({name, about});
  return text;
}

// Flags that are described in another section of the page, and the Markdown link to that section.
struct LinkedFlags {
  std::string link;
  std::vector<Flag> flags;
};

std::vector<LinkedFlags> linked_flags(const CommandLine& line, std::span<const Command> commands) {
  std::vector<LinkedFlags> linked;
  if (is_client(line)) {
    linked.push_back({"[connection flags](#connection-flags)", connection_flags(commands)});
  }
  const CommandLine* const master = line_named("master", commands);
  const CommandLine* const agent = line_named("agent", commands);
  if (master == nullptr || agent == nullptr) return linked;
  if (line.command == "local") {
    linked.push_back({"flags of " + command_link("master"), master->flags});
    linked.push_back({"flags of " + command_link("agent"), agent->flags});
  } else if (line.command == "execute") {
    linked.push_back({"flags under **Containers** of " + command_link("agent") +
                          " when it starts its own cluster",
                      agent->flags});
    std::erase_if(linked.back().flags, [](const Flag& flag) { return flag.group != "Containers"; });
  }
  return linked;
}

// Returns `line` without the flags that a linked section already describes identically. A flag is
// kept if any linked section describes it differently, as happens with --port of `meseta local`.
CommandLine without_linked_flags(CommandLine line, std::span<const Command> commands) {
  const std::vector<LinkedFlags> linked = linked_flags(line, commands);
  std::erase_if(line.flags, [&](const Flag& flag) {
    bool is_linked = false;
    for (const LinkedFlags& other : linked) {
      if (std::ranges::count(other.flags, flag.name, &Flag::name) == 0) continue;
      if (!is_described_in(other.flags, flag)) return false;
      is_linked = true;
    }
    return is_linked;
  });
  return line;
}

std::string link_paragraph(const CommandLine& line, const LinkedFlags& linked) {
  std::string lacking;
  for (const Flag& flag : linked.flags) {
    if (std::ranges::count(line.flags, flag.name, &Flag::name) > 0) continue;
    lacking += (lacking.empty() ? ", except `--" : ", `--") + flag.name + "`";
  }
  return "\nIt takes the " + linked.link + lacking + ".\n";
}

// Returns the flags for the section "Common flags". If subcommands describe a flag in different
// ways, only the most frequent description counts as common.
Descriptions common_flags(std::span<const Command> commands) {
  std::map<std::string, std::map<std::string, int>> uses;
  for (const Command& command : commands) {
    for (const HelpGroup& group : flag_groups(without_linked_flags(*command.line, commands))) {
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

// Returns the name of a common flag without its value placeholder. The placeholder is kept if it is
// needed to distinguish two common flags with the same name.
std::string shortest_name(const std::string& name, const Descriptions& common) {
  const auto without_value = [](const std::string& whole) {
    return whole.substr(0, whole.find(' ', whole.rfind("--")));
  };
  const auto is_alike = [&](const auto& other) {
    return without_value(other.first) == without_value(name);
  };
  return std::ranges::count_if(common, is_alike) == 1 ? without_value(name) : name;
}

std::string command_section(const CommandLine& line, const Descriptions& common,
                            std::span<const Command> commands) {
  std::string text = "\n## meseta " + line.command + "\n\n    " + usage_of(line) + "\n\n" +
                     markdown(line.summary) + "\n";
  if (!line.about.empty()) text += "\n" + markdown(line.about) + "\n";
  if (const std::string examples = examples_of(line.command, 4); !examples.empty()) {
    text += "\n" + examples;
  }
  std::string shared;
  for (const auto& [heading, entries] : flag_groups(without_linked_flags(line, commands))) {
    std::string rows;
    for (const HelpEntry& entry : entries) {
      const auto found = common.find(entry.name);
      if (found == common.end() || found->second != entry.text) {
        rows += list_item(entry);
      } else if (entry.name != "-h, --help") {
        shared += (shared.empty() ? "`" : ", `") + shortest_name(entry.name, common) + "`";
      }
    }
    if (rows.empty()) continue;
    if (heading != "Flags") text += "\n**" + heading + "**\n";
    text += "\n" + rows;
  }
  if (!shared.empty()) text += "\n[Common flags](#common-flags): " + shared + ".\n";
  for (const LinkedFlags& linked : linked_flags(line, commands))
    text += link_paragraph(line, linked);
  return text;
}

std::string connection_section(std::span<const Command> commands) {
  const CommandLine connection{.flags = connection_flags(commands)};
  if (connection.flags.empty()) return {};
  std::string text = "\n## Connection flags\n\n" + markdown(kAboutConnections) + "\n\n" +
                     examples_of("connection", 4) + "\n";
  for (const HelpGroup& group : flag_groups(connection)) {
    for (const HelpEntry& entry : group.entries) {
      if (entry.name != "-h, --help") text += list_item(entry);
    }
  }
  return text;
}

std::string values_section(std::span<const Command> commands) {
  Descriptions kinds;
  for (const Command& command : commands) {
    for (const auto& [name, text] : value_kinds(*command.line)) kinds[name] = text;
  }
  return "\n## Values\n" + described_list(kinds);
}

std::string sources_section(std::span<const Command> commands) {
  // Maps each paragraph to the names of the subcommands to which it applies.
  std::map<std::string, std::string> users;
  for (const Command& command : commands) {
    const std::string paragraph = other_sources(*command.line);
    if (paragraph.empty()) continue;
    std::string& names = users[paragraph];
    if (is_client(*command.line)) {
      names = "each subcommand that takes the connection flags";
    } else {
      names += (names.empty() ? "`" : ", `") + command.line->command + "`";
    }
  }
  std::string text = users.empty() ? "" : "\n## Environment and files\n";
  for (const auto& [paragraph, names] : users) {
    text += "\n" + markdown(paragraph) + " This applies to " + names + ".\n";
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
      const CommandLine* const first = line_named(entry.name, commands);
      std::vector<const CommandLine*> lines = verbs_of(*first, commands);
      lines.insert(lines.begin(), first);
      for (const CommandLine* line : lines) {
        links += (links.empty() ? "" : ", ") + command_link(line->command);
        sections += command_section(*line, common, commands);
      }
    }
    index += "| " + purpose + " | " + links + " |\n";
  }
  return kReferenceHead + index + sections + connection_section(commands) +
         "\n## Common flags\n\n" +
         "Each subcommand takes `--help`, and the other flags here if its section names them.\n" +
         described_list(common) + values_section(commands) + sources_section(commands);
}

}  // namespace meseta::cli
