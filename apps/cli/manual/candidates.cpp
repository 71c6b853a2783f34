#include "cli/manual/candidates.hpp"

#include <algorithm>

#include "cli/manual/command_list.hpp"

namespace meseta::cli {

namespace {

void add_candidate(Candidates& to, const std::string& word) {
  to.words += (to.words.empty() ? "" : " ") + word;
}

}  // namespace

Candidates value_candidates(const std::string& name) {
  if (name == "DIR") return {.kind = Candidates::Kind::Folders};
  if (name == "FILE" || name == "PATH" || name == kJson || name == kScenarioArgument ||
      name == "HISTORY") {
    return {.kind = Candidates::Kind::Files};
  }
  if (name.find('|') == std::string::npos) return {};
  Candidates choices{.words = name};
  std::replace(choices.words.begin(), choices.words.end(), '|', ' ');
  return choices;
}

Candidates argument_candidates(const CommandLine& line, std::span<const Command> commands) {
  if (line.argument == "SUBCOMMAND") return command_candidates(commands);
  Candidates verbs;
  for (const CommandLine* verb : verbs_of(line, commands)) {
    add_candidate(verbs, verb->command.substr(line.command.size() + 1));
  }
  return verbs.words.empty() ? value_candidates(line.argument) : verbs;
}

Candidates command_candidates(std::span<const Command> commands) {
  Candidates names;
  for (const HelpGroup& group : by_purpose(commands)) {
    for (const HelpEntry& entry : group.entries) add_candidate(names, entry.name);
  }
  return names;
}

bool needs_value(const Flag& flag) { return !flag.value.empty() && flag.value != kBool; }

std::vector<std::string> spellings_of(const Flag& flag) {
  std::vector<std::string> spellings{"--" + flag.name};
  if (!flag.alias.empty()) spellings.push_back("--" + flag.alias);
  if (!flag.letter.empty()) spellings.push_back("-" + flag.letter);
  if (flag.value == kBool) spellings.push_back("--no-" + flag.name);
  return spellings;
}

}  // namespace meseta::cli
