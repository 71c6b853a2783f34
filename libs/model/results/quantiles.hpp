// Quantiles is the distribution of many durations: median, 90th and 99th percentile, maximum and
// mean.
//
// It is exact for up to a million samples, which are all kept. With more, they move into a
// histogram of fixed size. Its buckets are at most 1/1024 of their values wide:
//
//     value   0 1 2 ... 2047 | 2048 2050 ... 4094 | 4096 4100 ...      each octave has 1024 buckets
//
// A result is then the middle of its bucket, with an error below 0.05 %. Maximum and mean are
// always exact.
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "engine/base/int128.hpp"
#include "engine/base/time.hpp"
#include "model/results/wide.hpp"

namespace meseta {

// Only valid if `count` is above 0.
struct Spread {
  std::uint64_t count = 0;
  Duration p50;
  Duration p90;
  Duration p99;
  Duration max;
  Duration mean;  // Rounded down.

  friend bool operator==(const Spread&, const Spread&) = default;
};

class Quantiles {
 public:
  static constexpr std::size_t kExactMax = 1'000'000;  // Up to this number all samples are kept.

  // Must not be negative.
  void add(Duration sample);
  void add(Duration sample, std::uint32_t times);
  // Replaces two samples by their sum. Both must be there.
  void join(Duration a, Duration b);

  [[nodiscard]] std::uint64_t count() const { return count_; }

  // The smallest sample that at least `per_mille` thousandths of all samples do not exceed.
  // `per_mille` is in [0, 1000]. There must be a sample.
  [[nodiscard]] Duration at(std::uint32_t per_mille);
  [[nodiscard]] Duration max() const { return max_; }
  [[nodiscard]] Duration mean() const;  // There must be a sample.

  [[nodiscard]] Spread spread();

 private:
  void count_in(std::uint64_t value);
  void drop_joined();

  std::vector<std::int64_t> exact_;     // Empty with more than kExactMax samples.
  std::vector<std::uint64_t> buckets_;  // Number of samples in each bucket. Empty before.
  std::uint64_t count_ = 0;
  Duration min_;
  Duration max_;
  Int128 sum_ = 0;                    // In nanoseconds.
  std::vector<std::int64_t> joined_;  // Samples that no longer count, but are still kept above.
};

}  // namespace meseta
