// Timings records how long a repeated operation takes. It keeps the most recent durations, and the
// count and the sum of all durations.
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "engine/base/recent.hpp"
#include "engine/base/time.hpp"

namespace meseta {

class Timings {
 public:
  static constexpr std::size_t kLatestMax = 1'000;

  void add(Duration took) {
    latest_.add(took, kLatestMax);
    sum_ = sum_ + took;
  }

  // Returns the most recent durations, at most kLatestMax, the oldest first.
  [[nodiscard]] std::vector<Duration> latest() const { return latest_.list(); }
  [[nodiscard]] std::uint64_t count() const { return latest_.added(); }
  [[nodiscard]] Duration sum() const { return sum_; }

 private:
  Recent<Duration> latest_;
  Duration sum_;
};

}  // namespace meseta
