// LineLimit limits the rate of log lines for an event that any client can cause.
#pragma once

#include <algorithm>
#include <cstdint>
#include <string>
#include <utility>

#include "engine/base/time.hpp"

namespace meseta {

class LineLimit {
 public:
  // Allows up to `burst` lines at once, and after that one line per `interval`.
  LineLimit(std::int64_t burst, Duration interval)
      : interval_(interval), credit_{(burst - 1) * interval.ns} {}

  [[nodiscard]] bool allows(Time now) {
    if (paid_until_ > now + credit_) {
      ++skipped_;
      return false;
    }
    paid_until_ = std::max(paid_until_, now) + interval_;
    return true;
  }
  // Returns the number of lines that were suppressed since the previous call, and resets the count.
  [[nodiscard]] std::string take_skipped() { return std::to_string(std::exchange(skipped_, 0)); }

 private:
  Duration interval_;
  Duration credit_;
  Time paid_until_;
  std::uint64_t skipped_ = 0;
};

}  // namespace meseta
