#include "cli/linux/services/log_time.hpp"

#include <algorithm>
#include <cstdlib>
#include <ctime>
#include <string_view>

#include "engine/base/number_text.hpp"
#include "text/utc_time.hpp"

namespace meseta::cli {

namespace {

constexpr std::int64_t kLogSecond = 1'000'000'000;
constexpr std::int64_t kLogSecondsMax = 9'000'000'000;
constexpr std::size_t kFractionDigits = 9;

std::string take_digits(std::string_view& text) {
  std::string digits(text.substr(0, text.find_first_not_of("0123456789")));
  text.remove_prefix(digits.size());
  return digits;
}

// Removes a leading fraction of a second, such as `.25`, from `text` and returns it in nanoseconds.
// Returns 0 if `text` does not start with a fraction.
std::int64_t take_fraction(std::string_view& text) {
  if (text.size() < 2 || text[0] != '.' || text[1] < '0' || text[1] > '9') return 0;
  text.remove_prefix(1);
  std::string digits = take_digits(text);
  digits.resize(kFractionDigits, '0');
  return std::atoll(digits.c_str());
}

std::optional<std::int64_t> parse_unix_time(std::string_view text) {
  const std::string digits = take_digits(text);
  const std::int64_t fraction = take_fraction(text);
  if (digits.empty() || digits.size() > 10 || !text.empty()) return std::nullopt;
  return std::min<std::int64_t>(std::atoll(digits.c_str()), kLogSecondsMax) * kLogSecond + fraction;
}

std::optional<std::int64_t> parse_calendar_time(const std::string& text) {
  std::tm given{};
  const char* after = strptime(text.c_str(), "%F", &given);
  if (after == nullptr) return std::nullopt;
  int parts = 0;
  for (const char* const format : {"T%H", ":%M", ":%S"}) {
    const char* const next = strptime(after, format, &given);
    if (next == nullptr) break;
    after = next;
    ++parts;
  }
  std::string_view zone = after;
  const std::int64_t fraction = parts == 3 ? take_fraction(zone) : 0;
  // mktime() and timegm() normalize an invalid date such as 30 February. Work on a copy, so that
  // this can be detected below.
  std::tm normal = given;
  normal.tm_isdst = -1;
  const std::time_t time = zone.empty() ? std::mktime(&normal) : timegm(&normal);
  if (!zone.empty()) {
    const std::string name(zone);
    const char* const end = strptime(name.c_str(), "%z", &given);
    if (end == nullptr || *end != '\0') return std::nullopt;
  }
  if (normal.tm_mday != given.tm_mday) return std::nullopt;
  return std::clamp<std::int64_t>(time - given.tm_gmtoff, 0, kLogSecondsMax) * kLogSecond +
         fraction;
}

}  // namespace

std::optional<std::int64_t> parse_log_time(const std::string& text, std::int64_t now) {
  if (const auto time = parse_unix_time(text)) return time;
  if (const auto span = parse_duration(text)) return std::max<std::int64_t>(now - *span, 0);
  return parse_calendar_time(text);
}

std::string log_time_text(std::int64_t time) {
  std::string text = utc_text(time);
  return text.insert(text.size() - 1,
                     "." + std::to_string(kLogSecond + time % kLogSecond).substr(1));
}

}  // namespace meseta::cli
