#include "text/utc_time.hpp"

#include <array>
#include <chrono>
#include <ctime>

#include "engine/base/time.hpp"

namespace meseta {

std::int64_t utc_now() {
  return std::chrono::nanoseconds(std::chrono::system_clock::now().time_since_epoch()).count();
}

std::string utc_text(std::int64_t ns) {
  const std::time_t time = ns / seconds(1).ns;
  std::tm parts{};
  std::array<char, 32> text{};
  return {text.data(), std::strftime(text.data(), text.size(), "%FT%TZ", gmtime_r(&time, &parts))};
}

std::optional<std::int64_t> parse_utc(const std::string& text) {
  std::tm given{};
  const char* const rest = strptime(text.c_str(), "%FT%T%z", &given);
  if (rest == nullptr || *rest != '\0' || given.tm_year + 1900 > 2200) return std::nullopt;
  // timegm() changes an invalid date such as 30 February into a day in March. It works on a copy,
  // so that this can be detected.
  std::tm normal = given;
  const std::time_t time = timegm(&normal) - given.tm_gmtoff;
  if (time < 0 || normal.tm_mday != given.tm_mday) return std::nullopt;
  return seconds(time).ns;
}

}  // namespace meseta
