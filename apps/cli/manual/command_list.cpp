#include "cli/manual/command_list.hpp"

#include <algorithm>
#include <array>
#include <utility>

namespace meseta::cli {

namespace {

struct Section {
  Purpose purpose;
  const char* heading;
};
constexpr std::array<Section, 7> kSections{{{Purpose::Services, "Manage services"},
                                            {Purpose::Start, "Start a cluster"},
                                            {Purpose::RunTasks, "Run tasks"},
                                            {Purpose::Inspect, "Inspect a cluster"},
                                            {Purpose::Operate, "Change a cluster"},
                                            {Purpose::Simulate, "Simulate a cluster"},
                                            {Purpose::Help, "Help"}}};

constexpr std::array kFirstCommands{"local", "up", "ps", "logs", "why", "down"};

}  // namespace

const CommandLine* line_named(const std::string& name, std::span<const Command> commands) {
  for (const Command& command : commands) {
    if (command.line->command == name) return command.line;
  }
  return nullptr;
}

std::vector<HelpGroup> by_purpose(std::span<const Command> commands) {
  std::vector<HelpGroup> groups;
  HelpGroup first{"Get started", {}};
  for (const char* const name : kFirstCommands) {
    const CommandLine* const line = line_named(name, commands);
    if (line != nullptr) first.entries.push_back({name, line->summary});
  }
  if (!first.entries.empty()) groups.push_back(std::move(first));
  for (const auto& [purpose, heading] : kSections) {
    HelpGroup group{heading, {}};
    for (const Command& command : commands) {
      const std::string& name = command.line->command;
      if (std::count(kFirstCommands.begin(), kFirstCommands.end(), name) > 0) continue;
      if (command.purpose == purpose && name.find(' ') == std::string::npos) {
        group.entries.push_back({name, command.line->summary});
      }
    }
    if (!group.entries.empty()) groups.push_back(std::move(group));
  }
  return groups;
}

std::vector<const CommandLine*> verbs_of(const CommandLine& line,
                                         std::span<const Command> commands) {
  std::vector<const CommandLine*> verbs;
  for (const Command& other : commands) {
    if (other.line->command.starts_with(line.command + " ")) verbs.push_back(other.line);
  }
  return verbs;
}

}  // namespace meseta::cli
