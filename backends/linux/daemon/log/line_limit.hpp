// LineLimit is how often an event is logged that any client can cause.
#pragma once

#include <algorithm>
#include <cstdint>
#include <string>
#include <utility>

#include "engine/base/time.hpp"

namespace meseta {

class LineLimit {
 public:
  // So many lines at once, and then one in each interval.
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
  // How many lines were not allowed since the last call.
  [[nodiscard]] std::string take_skipped() { return std::to_string(std::exchange(skipped_, 0)); }

 private:
  Duration interval_;
  Duration credit_;
  Time paid_until_;
  std::uint64_t skipped_ = 0;
};

}  // namespace meseta
