// This file measures the wall-clock time and the memory use of a run. These are the only results
// that differ between two runs with the same seed.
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

// Returns the peak resident memory of this process so far, in bytes.
std::uint64_t peak_rss_bytes();

}  // namespace meseta::planning
