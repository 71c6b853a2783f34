#include "services/printed_commands.hpp"

#include <algorithm>
#include <array>

namespace meseta::services {

namespace {

constexpr std::string_view kCommandStart = "`meseta ";
constexpr std::string_view kCommandLetters =
    "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789 -_.,=:/";
constexpr auto kCommandsOfNamespaces = std::to_array<std::string_view>(
    {"data", "down", "exec", "history", "listings", "logs", "promote", "ps", "restart", "resume",
     "rollback", "scale", "why"});
// A command with one of these words gets no `-n`. The flags already say where it acts, and after
// `--` a flag would go to the program that `meseta exec` runs.
constexpr auto kWordsOfCompleteCommands =
    std::to_array<std::string_view>({"-n", "--namespace", "--master", "--state-dir", "--"});

// Returns true if the command accepts a namespace and does not name one. `words` is the text after
// `meseta `.
bool lacks_namespace(std::string_view words) {
  if (std::ranges::count(kCommandsOfNamespaces, words.substr(0, words.find(' '))) == 0)
    return false;
  for (std::size_t blank = 0; (blank = words.find(' ')) != std::string_view::npos;) {
    words.remove_prefix(blank + 1);
    const std::string_view word = words.substr(0, words.find_first_of(" ="));
    if (std::ranges::count(kWordsOfCompleteCommands, word) > 0) return false;
  }
  return true;
}

bool has_printed_command(const std::string& text) {
  return text.find(kCommandStart) != std::string::npos;
}

}  // namespace

std::string with_namespace_in_commands(std::string text, std::string_view space,
                                       std::string_view foreign) {
  if (space.empty()) return text;
  std::string completed;
  std::size_t copied = 0;
  for (std::size_t at = 0; (at = text.find(kCommandStart, at)) != std::string::npos; ++at) {
    const std::size_t end = text.find_first_not_of(kCommandLetters, at + 1);
    if (end == std::string::npos || text[end] != '`') continue;
    const std::string_view command = std::string_view(text).substr(at, end - at);
    if (!lacks_namespace(command.substr(kCommandStart.size())) ||
        foreign.find(std::string(command) + "`") != std::string_view::npos)
      continue;
    completed.append(text, copied, end - copied).append(" -n ").append(space);
    copied = at = end;
  }
  if (copied == 0) return text;
  return completed.append(text, copied);
}

bool has_printed_commands(const ServiceStatus& status) {
  const auto has_one = [](const ConditionStatus& one) {
    return has_printed_command(one.what) || has_printed_command(one.remedy);
  };
  return has_printed_command(status.detail) || std::ranges::any_of(status.conditions, has_one) ||
         has_printed_command(status.transfer_failure) ||
         std::ranges::any_of(status.journal.events, has_printed_command, &ServiceEvent::text);
}

ServiceStatus with_namespace_in_commands(ServiceStatus status, std::string_view space) {
  std::string foreign;
  for (const InstanceEnd& end : status.journal.ends) foreign += end.cause + "\n";
  for (const JobRun& run : status.runs) foreign += run.failure + "\n";
  const auto complete = [&](std::string& text) {
    text = with_namespace_in_commands(std::move(text), space, foreign);
  };
  complete(status.detail);
  complete(status.transfer_failure);
  for (ConditionStatus& one : status.conditions) {
    complete(one.what);
    complete(one.remedy);
  }
  for (ServiceEvent& event : status.journal.events) complete(event.text);
  return status;
}

}  // namespace meseta::services
