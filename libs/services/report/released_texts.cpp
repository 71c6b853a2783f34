#include "services/report/released_texts.hpp"

#include <algorithm>
#include <charconv>

#include "services/report/condition.hpp"

namespace meseta::services {

namespace {

std::uint32_t number_after_words(std::string_view words, std::string_view text) {
  const std::size_t at = text.find(words);
  std::uint32_t number = 0;
  if (at != std::string_view::npos)
    std::from_chars(text.data() + at + words.size(), text.data() + text.size(), number);
  return number;
}

}  // namespace

std::vector<ConditionStatus> conditions_in_detail(const std::string& detail) {
  constexpr std::string_view kDepends = "depends on ";
  std::vector<ConditionStatus> all;
  if (detail.starts_with(kDepends)) {
    const std::string what = detail.substr(0, detail.find(';'));
    all.push_back(status_of({.kind = ConditionKind::Dependency,
                             .what = what,
                             .subject = what.substr(kDepends.size())}));
  }
  const std::string parts = "; " + detail;
  const std::size_t at = std::min(parts.find("; cannot start on "), parts.find("; avoids "));
  if (at != std::string::npos)
    all.push_back(status_of({ConditionKind::Suspect, detail.substr(at)}));
  return all;
}

std::vector<ChangeEffect> effects_in_answer(const std::string& lines) {
  std::vector<ChangeEffect> all;
  for (std::string_view rest = lines; !rest.empty();) {
    const std::string_view line = rest.substr(0, rest.find('\n'));
    rest.remove_prefix(std::min(line.size() + 1, rest.size()));
    all.push_back({.service = std::string(line.substr(0, line.find(':'))),
                   .version = number_after_words(" version ", line),
                   .instances = number_after_words("; keeps ", line),
                   .keeps_transfers = line.find(" already") != std::string_view::npos});
  }
  return all;
}

std::string without_changed_keys(const std::string& line) {
  return line.substr(0, line.find("; changes "));
}

std::optional<std::uint32_t> memory_kill_in(std::string_view cause) {
  if (!cause.starts_with("killed for memory")) return std::nullopt;
  return number_after_words("killed for memory at ", cause);
}

bool says_task_is_unknown(std::string_view sentence) {
  return sentence.find("is not known to the master") != std::string_view::npos;
}

}  // namespace meseta::services
