// The wall time and the memory of a run: the only numbers in a report that differ between two runs
// of the same seed.
#pragma once

#include <chrono>
#include <cstdint>

#include "engine/base/time.hpp"

namespace meseta::planning {

class Stopwatch {
 public:
  [[nodiscard]] Duration elapsed() const {
    const auto passed = std::chrono::steady_clock::now() - begin_;
    return {std::chrono::duration_cast<std::chrono::nanoseconds>(passed).count()};
  }

 private:
  std::chrono::steady_clock::time_point begin_ = std::chrono::steady_clock::now();
};

// The largest resident memory of this process so far, in bytes.
std::uint64_t peak_rss_bytes();

}  // namespace meseta::planning
