#include "services/schedule.hpp"

#include <algorithm>
#include <charconv>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace meseta::services {

namespace {

enum Field : std::uint8_t { Minute, Hour, Day, Month, Weekday };

struct FieldRule {
  const char* name;
  unsigned min;
  unsigned max;
  // The names of the values, starting at `min`, with three letters each and no separator.
  std::string_view words;
};
constexpr std::array<FieldRule, 5> kFieldRules{{
    {"minute", 0, 59, ""},
    {"hour", 0, 23, ""},
    {"day", 1, 31, ""},
    {"month", 1, 12, "janfebmaraprmayjunjulaugsepoctnovdec"},
    {"weekday", 0, 7, "sunmontuewedthufrisat"},
}};

constexpr std::array<std::pair<std::string_view, std::string_view>, 5> kShortForms{{
    {"@hourly", "0 * * * *"},
    {"@daily", "0 0 * * *"},
    {"@weekly", "0 0 * * 0"},
    {"@monthly", "0 0 1 * *"},
    {"@yearly", "0 0 1 1 *"},
}};

constexpr std::int64_t kMinutesADay = 24 * 60;
// How far next_after() searches. The rarest date, 29 February, falls on every weekday within 40
// years.
constexpr std::int64_t kSearchedDays = 41 * 366;

std::vector<std::string_view> split_at(std::string_view text, std::string_view separators) {
  std::vector<std::string_view> parts;
  for (std::size_t at = 0; at <= text.size();) {
    const std::size_t end = std::min(text.find_first_of(separators, at), text.size());
    parts.push_back(text.substr(at, end - at));
    at = end + 1;
  }
  return parts;
}

std::optional<unsigned> read_value(std::string_view text, const FieldRule& rule) {
  std::string lower(text);
  for (char& letter : lower) letter = static_cast<char>(letter | 0x20);
  for (unsigned i = 0; i < rule.words.size() / 3; ++i) {
    if (rule.words.substr(3 * std::size_t{i}, 3) == lower) return rule.min + i;
  }
  unsigned value = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
  if (error != std::errc{} || end != text.data() + text.size()) return std::nullopt;
  return rule.min <= value && value <= rule.max ? std::optional(value) : std::nullopt;
}

// Parses `*`, `5` or `1-5`, each with an optional `/STEP`. Returns the matching values as a bit
// set, or 0 if the text is invalid.
std::uint64_t read_range(std::string_view text, const FieldRule& rule) {
  const auto stepped = split_at(text, "/");
  const auto ends = split_at(stepped.front(), "-");
  if (stepped.size() > 2 || ends.size() > 2) return 0;
  const bool all = stepped.front() == "*";
  const bool open = all || (stepped.size() == 2 && ends.size() == 1);
  const auto first = all ? rule.min : read_value(ends.front(), rule);
  auto last = open ? rule.max : read_value(ends.back(), rule);
  // In a range such as `mon-sun`, Sunday means 7.
  if (&rule == &kFieldRules[Weekday] && first > 0U && last == 0U) last = rule.max;
  const auto step = stepped.size() == 1 ? 1 : read_value(stepped.back(), {"", 1, rule.max, ""});
  if (!first || !last || !step) return 0;
  std::uint64_t bits = 0;
  for (unsigned value = *first; value <= *last; value += *step) bits |= std::uint64_t{1} << value;
  return bits;
}

bool has_bit(std::uint64_t bits, std::int64_t value) { return ((bits >> value) & 1U) != 0; }

std::int64_t floor_divide(std::int64_t a, std::int64_t b) { return a / b - (a % b < 0 ? 1 : 0); }

// Returns the month and the day of the month. The calculation uses years that begin on 1 March, so
// that a leap day is the last day of its year.
std::pair<std::int64_t, std::int64_t> month_and_day(std::int64_t days_since_1970) {
  // The day within the current era of 400 years.
  const std::int64_t of_era = (days_since_1970 + 719'468) % 146'097;
  const std::int64_t year = (of_era - of_era / 1'460 + of_era / 36'524 - of_era / 146'096) / 365;
  const std::int64_t of_year = of_era - (365 * year + year / 4 - year / 100);
  const std::int64_t since_march = (5 * of_year + 2) / 153;
  return {(since_march + 2) % 12 + 1, of_year - (153 * since_march + 2) / 5 + 1};
}

}  // namespace

Result<Schedule> Schedule::parse(std::string_view text) {
  for (const auto& [name, meaning] : kShortForms) {
    if (text == name) text = meaning;
  }
  auto fields = split_at(text, " \t");
  std::erase(fields, "");
  if (fields.size() != kFieldRules.size()) {
    return refuse("expected minute, hour, day, month and weekday, as in '0 3 * * *'");
  }
  Schedule schedule;
  for (std::size_t i = 0; i < fields.size(); ++i) {
    const FieldRule& rule = kFieldRules[i];
    for (const std::string_view range : split_at(fields[i], ",")) {
      const std::uint64_t bits = read_range(range, rule);
      if (bits == 0) {
        return refuse(std::string("invalid ") + rule.name + "; expected *, or values from " +
                      std::to_string(rule.min) + " to " + std::to_string(rule.max) +
                      " as in 1,2 or 1-5 or */2");
      }
      schedule.fields_[i] |= bits;
    }
  }
  schedule.fields_[Weekday] |= schedule.fields_[Weekday] >> 7U;  // Both 0 and 7 mean Sunday.
  schedule.either_day_ = !fields[Day].starts_with('*') && !fields[Weekday].starts_with('*');
  if (schedule.next_after({}) == kTimeMax) return refuse("that day does not exist");
  return schedule;
}

bool Schedule::has_day(std::int64_t days_since_1970) const {
  const auto [month, day] = month_and_day(days_since_1970);
  const bool by_day = has_bit(fields_[Day], day);
  const bool by_weekday = has_bit(fields_[Weekday], (days_since_1970 % 7 + 11) % 7);
  return has_bit(fields_[Month], month) &&
         (either_day_ ? by_day || by_weekday : by_day && by_weekday);
}

bool Schedule::has_every_hour() const { return fields_[Hour] == (1U << 24U) - 1; }

Time Schedule::next_after(Time time) const {
  const std::int64_t first = floor_divide(time.ns, minutes(1).ns) + 1;
  const std::int64_t today = floor_divide(first, kMinutesADay);
  for (std::int64_t day = today; day < today + kSearchedDays; ++day) {
    if (!has_day(day)) continue;
    const std::int64_t midnight = day * kMinutesADay;
    for (std::int64_t at = std::max<std::int64_t>(first - midnight, 0); at < kMinutesADay; ++at) {
      if (has_bit(fields_[Hour], at / 60) && has_bit(fields_[Minute], at % 60)) {
        return Time{} + minutes(midnight + at);
      }
    }
  }
  return kTimeMax;
}

}  // namespace meseta::services
