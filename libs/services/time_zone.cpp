#include "services/time_zone.hpp"

#include <algorithm>
#include <charconv>

namespace meseta::services {

namespace {

// Reads the parts of a TZ rule. After a syntax error its functions return meaningless values, and
// complete() returns false.
class ZoneRuleReader {
 public:
  explicit ZoneRuleReader(std::string_view text) : remaining_(text) {}

  [[nodiscard]] bool complete() const { return valid_ && remaining_.empty(); }
  [[nodiscard]] bool at(char letter) const { return remaining_.starts_with(letter); }

  void skip_name() {
    const bool quoted = take('<');
    const std::size_t size =
        std::min(remaining_.find_first_of(quoted ? ">" : "0123456789+-,"), remaining_.size());
    valid_ = valid_ && size >= 3;
    remaining_.remove_prefix(size);
    if (quoted) expect('>');
  }

  Duration duration(int hours_max) {
    const bool negative = !take('+') && take('-');
    Duration value = hours(number(0, hours_max));
    if (take(':')) value = value + minutes(number(0, 59));
    if (take(':')) value = value + seconds(number(0, 59));
    return negative ? Duration{} - value : value;
  }

  // Reads an offset from UTC. The sign is reversed, because POSIX offsets are positive to the west
  // of Greenwich.
  Duration offset() { return Duration{} - duration(24); }

  TimeZone::Change change() {
    TimeZone::Change parsed;
    expect(',');
    expect('M');
    parsed.month = number(1, 12);
    expect('.');
    parsed.week = number(1, 5);
    expect('.');
    parsed.weekday = number(0, 6);
    parsed.time = take('/') ? duration(167) : hours(2);
    return parsed;
  }

 private:
  bool take(char letter) {
    if (!at(letter)) return false;
    remaining_.remove_prefix(1);
    return true;
  }

  void expect(char letter) { valid_ = take(letter) && valid_; }

  int number(int min, int max) {
    int value = -1;
    const char* const end =
        std::from_chars(remaining_.data(), remaining_.data() + remaining_.size(), value).ptr;
    remaining_.remove_prefix(end - remaining_.data());
    valid_ = valid_ && min <= value && value <= max;
    return std::clamp(value, min, max);
  }

  std::string_view remaining_;
  bool valid_ = true;
};

// Returns the first day of the month, counted in days since 1970. Month 13 means January of the
// next year.
std::int64_t first_of_month(std::int64_t year, std::int64_t month) {
  // This calculation uses years that begin on 1 March.
  const std::int64_t years = year - (month < 3 ? 1 : 0);
  const std::int64_t of_year = (153 * ((month + 9) % 12) + 2) / 5;
  return 365 * years + years / 4 - years / 100 + years / 400 + of_year - 719'468;
}

Time local_time_of(const TimeZone::Change& change, std::int64_t year) {
  const std::int64_t first = first_of_month(year, change.month);
  const std::int64_t weekday = (first % 7 + 11) % 7;
  std::int64_t day =
      first + (change.weekday - weekday + 7) % 7 + std::int64_t{7} * (change.week - 1);
  if (day >= first_of_month(year, change.month + 1)) day -= 7;
  return Time{} + days(day) + change.time;
}

}  // namespace

std::optional<TimeZone> TimeZone::parse(std::string_view rule) {
  TimeZone zone;
  if (rule.empty()) return zone;
  ZoneRuleReader reader(rule);
  reader.skip_name();
  zone.standard_ = zone.summer_ = reader.offset();
  if (reader.complete()) return zone;
  reader.skip_name();
  zone.summer_ = reader.at(',') ? zone.standard_ + hours(1) : reader.offset();
  zone.to_summer_ = reader.change();
  zone.to_standard_ = reader.change();
  return reader.complete() ? std::optional(zone) : std::nullopt;
}

TimeZone::Season TimeZone::season_at(Time time) const {
  Season season;
  const auto note = [&](Time change, bool summer) {
    if (change > time) {
      season.end = std::min(season.end, change);
    } else if (change > season.begin) {
      season = {change, season.end, summer};
    }
  };
  const std::int64_t about = 1970 + time.ns / days(365).ns;
  for (std::int64_t year = about - 2; year <= about + 2; ++year) {
    note(local_time_of(to_summer_, year) - standard_, true);
    note(local_time_of(to_standard_, year) - summer_, false);
  }
  return season;
}

Time TimeZone::next_after(const Schedule& schedule, Time time) const {
  if (summer_ == standard_) return schedule.next_after(time + standard_) - standard_;
  constexpr Duration kInstant{1};
  for (Season season = season_at(time);; season = season_at(season.end)) {
    const Duration offset = season.summer ? summer_ : standard_;
    const Duration other = season.summer ? standard_ : summer_;
    Time shown = std::max(time, season.begin - kInstant) + offset;
    if (!schedule.has_every_hour()) shown = std::max(shown, season.begin - kInstant + other);
    const Time local = schedule.next_after(shown);
    if (local < season.end + offset) return local - offset;
    if (local < season.end + other && !schedule.has_every_hour()) return season.end;
  }
}

}  // namespace meseta::services
