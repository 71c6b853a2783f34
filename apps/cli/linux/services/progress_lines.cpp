#include "cli/linux/services/progress_lines.hpp"

#include <algorithm>
#include <sstream>

#include "cli/linux/cluster/master_command.hpp"

namespace meseta::cli {

namespace {

constexpr std::size_t kOwnLinesMax = 10;
constexpr std::size_t kPromptLinesMax = 8;
constexpr Duration kLinePauseMax = seconds(30);

// Returns `line` without its service's name, so that lines that differ only in that name are equal.
// For example, "web: see `meseta logs web`" becomes ": see `meseta logs NAME`", with the literal
// word NAME. A line without ": " is returned unchanged.
std::string without_its_name(const std::string& line) {
  const std::size_t colon = line.find(": ");
  if (colon == std::string::npos) return line;
  std::string rest = line.substr(colon);
  const std::string name = " " + line.substr(0, colon);
  const std::size_t again = std::min(rest.find(name + "`"), rest.find(name + " -n "));
  return again == std::string::npos ? rest : rest.replace(again + 1, colon, "NAME");
}

std::string shared_line(const ProgressLines::Services& all) {
  std::map<std::string, std::size_t> states;
  std::string example;
  for (const services::ServiceStatus* const one : all) {
    ++states[one->state];
    if (example.empty() && !one->settled && !one->detail.empty())
      example = "; " + one->name + ": " + one->detail;
  }
  std::string line;
  for (const auto& [state, count] : states) {
    line += (line.empty() ? "" : ", ") + std::to_string(count) + " " + state;
  }
  return line + example;
}

}  // namespace

std::string folded_lines(const std::string& lines) {
  std::vector<std::string> all;
  std::map<std::string, std::size_t> counts;
  std::istringstream text(lines);
  for (std::string line; std::getline(text, line);)
    ++counts[without_its_name(all.emplace_back(line))];
  std::string folded;
  for (const std::string& line : all) {
    const std::string rest = without_its_name(line);
    std::size_t& count = counts[rest];
    if (count > kOwnLinesMax) {
      folded += line.substr(0, line.find(": ")) + " and " + std::to_string(count - 1) + " more" +
                rest + "\n";
      count = 0;
    }
    if (count > 0) folded += line + "\n";
  }
  return folded;
}

std::string ProgressLines::next(const Services& services, Duration elapsed, bool last) {
  std::string text;
  const auto offer = [&](const std::string& name, const std::string& line) {
    Printed& printed = printed_[name];
    if (line.empty() || line == printed.line || (elapsed < printed.due && !last)) return;
    if (++printed.count >= kPromptLinesMax) {
      printed.pause = std::clamp(printed.pause + printed.pause, seconds(2), kLinePauseMax);
    }
    printed.due = elapsed + printed.pause;
    printed.line = line;
    text += report_line(line);
  };
  const bool shared = services.size() > kOwnLinesMax || printed_.contains("");
  if (shared) offer("", shared_line(services));
  for (const services::ServiceStatus* const one : services) {
    const bool stands_out = last && one->failed && printed_.size() <= kOwnLinesMax;
    if (!shared || stands_out) offer(one->name, to_string(*one));
  }
  return text;
}

}  // namespace meseta::cli
