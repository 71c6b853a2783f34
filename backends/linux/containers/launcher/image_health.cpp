#include "backends/linux/containers/launcher/image_health.hpp"

#include <algorithm>
#include <charconv>

#include "backends/linux/containers/common/health_words.hpp"
#include "engine/base/check.hpp"

namespace meseta {

namespace {

constexpr Duration kImageCheckSpanMin = milliseconds(100);
constexpr Duration kFirstImageCheck = milliseconds(500);
constexpr std::int64_t kFailuresBetweenReports = 100;

// Returns `words[index]` as a number, or 0 if it is missing or not a positive number. The result is
// capped at one year in nanoseconds, so that sums of times cannot overflow.
std::int64_t health_number(std::span<const std::string> words, std::size_t index) {
  std::int64_t number = 0;
  if (index < words.size())
    std::from_chars(words[index].data(), words[index].data() + words[index].size(), number);
  return std::clamp<std::int64_t>(number, 0, days(365).ns);
}

}  // namespace

ImageHealth::ImageHealth(const std::vector<std::string>& words,
                         std::span<const std::string> replacements, Time now) {
  CHECK(words.size() > kHealthNumbers);
  const auto number = [&](std::size_t index, std::int64_t default_value) {
    for (const std::int64_t one :
         {health_number(replacements, index), health_number(words, index)}) {
      if (one != 0) return one;
    }
    return default_value;
  };
  const auto span = [&](std::size_t index, Duration default_value) {
    return std::max(nanoseconds(number(index, default_value.ns)), kImageCheckSpanMin);
  };
  command_.assign(words.begin() + kHealthNumbers, words.end());
  interval_ = span(0, seconds(30));
  timeout_ = span(1, seconds(30));
  start_period_end_ = now + std::max(interval_, nanoseconds(number(2, 0)));
  start_interval_ = std::min(interval_, span(3, seconds(5)));
  retries_ = number(4, 3);
  next_run_ = now + std::min(start_interval_, kFirstImageCheck);
}

std::optional<bool> ImageHealth::record_result(bool has_passed, Time now) {
  const bool counts = !has_passed && (!is_starting_ || now >= start_period_end_);
  if (counts) start_period_end_ = now + interval_;
  failures_ = has_passed ? 0 : failures_ + (counts ? 1 : 0);
  is_starting_ = is_starting_ && !has_passed && failures_ < retries_;
  next_run_ = now + (is_starting_ ? start_interval_ : interval_);
  if (has_passed) return true;
  const bool is_news =
      failures_ >= retries_ && (failures_ - retries_) % kFailuresBetweenReports == 0;
  return is_news ? std::optional(false) : std::nullopt;
}

}  // namespace meseta
