#include "cli/manual/command_list.hpp"

#include <array>
#include <utility>

namespace meseta::cli {

namespace {

struct Section {
  Purpose purpose;
  const char* heading;
};
constexpr std::array<Section, 7> kSections{{{Purpose::Simulate, "Simulate a cluster"},
                                            {Purpose::Start, "Start a cluster"},
                                            {Purpose::RunTasks, "Run tasks"},
                                            {Purpose::Services, "Keep services running"},
                                            {Purpose::Inspect, "Inspect a cluster"},
                                            {Purpose::Operate, "Change a cluster"},
                                            {Purpose::Help, "Help"}}};

}  // namespace

std::vector<HelpGroup> by_purpose(std::span<const Command> commands) {
  std::vector<HelpGroup> groups;
  for (const auto& [purpose, heading] : kSections) {
    HelpGroup group{heading, {}};
    for (const Command& command : commands) {
      if (command.purpose == purpose && command.line->command.find(' ') == std::string::npos) {
        group.entries.push_back({command.line->command, command.line->summary});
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
