#include "model/traces/saved_time.hpp"

#include <algorithm>
#include <array>
#include <string>
#include <utility>

#include "model/traces/table.hpp"
#include "text/utc_time.hpp"

namespace meseta {

namespace {

// The three numbers of a date in the order in which they are written, followed by the hours,
// minutes and seconds.
using TimeParts = std::array<std::uint64_t, 6>;

std::optional<TimeParts> time_parts(std::string_view text) {
  const bool afternoon = text.ends_with("PM") || text.ends_with("pm");
  const bool halves = afternoon || text.ends_with("AM") || text.ends_with("am");
  if (halves) text = trimmed(text.substr(0, text.size() - 2));
  TimeParts parts{};
  std::size_t count = 0;
  for (const char* const after : {"-/.", "-/.", " T", ":", ":", ""}) {
    if (text.empty() && count == parts.size() - 1) break;
    const std::string_view digits = text.substr(0, text.find_first_of(after));
    const auto number = read_number(digits);
    if (!number) return std::nullopt;
    parts[count++] = *number;
    text.remove_prefix(std::min(digits.size() + 1, text.size()));
  }
  if (halves) parts[3] = parts[3] % 12 + (afternoon ? 12 : 0);
  return parts;
}

std::string with_year_first(std::string_view text, DateOrder order) {
  std::optional<TimeParts> found = time_parts(text);
  if (!found) return "";
  TimeParts& parts = *found;
  if (parts[0] <= 31) {
    if (order == DateOrder::Unknown && parts[0] != parts[1]) return "";
    if (order == DateOrder::MonthFirst) std::swap(parts[0], parts[1]);
    std::swap(parts[0], parts[2]);
    if (parts[0] < 100) parts[0] += 2000;
  }
  std::string reordered;
  for (std::size_t i = 0; i < parts.size(); ++i) {
    reordered.append(parts[i] < 10 ? "0" : "").append(std::to_string(parts[i])) += "--T::Z"[i];
  }
  return reordered;
}

}  // namespace

DateOrder date_order_of(std::string_view text) {
  const auto parts = time_parts(text);
  if (!parts || (*parts)[0] > 31) return DateOrder::Unknown;
  if ((*parts)[1] > 12) return DateOrder::MonthFirst;
  const bool dotted = text.find('.') != std::string_view::npos;
  return dotted || (*parts)[0] > 12 ? DateOrder::DayFirst : DateOrder::Unknown;
}

std::optional<std::int64_t> saved_time(std::string_view text, DateOrder order) {
  // A smaller number is not taken as seconds since 1970, because it may be a spreadsheet's count of
  // days.
  constexpr std::uint64_t kEarliest = 100'000'000;
  if (const auto number = read_number(text); number >= kEarliest && number <= UINT32_MAX) {
    return static_cast<std::int64_t>(number.value_or(0));
  }
  std::string written(text);
  std::replace(written.begin(), written.end(), ' ', 'T');
  auto ns = parse_utc(written + "Z");
  if (!ns) ns = parse_utc(written);
  if (!ns) ns = parse_utc(with_year_first(text, order));
  return ns ? std::optional(*ns / 1'000'000'000) : std::nullopt;
}

}  // namespace meseta
