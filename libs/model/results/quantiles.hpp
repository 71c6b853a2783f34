// Quantiles summarizes many durations by their median, 90th and 99th percentile, maximum and mean.
//
// With fewer than a million samples, all samples are kept and the results are exact. After that,
// the samples move into a histogram of fixed size. The width of each bucket is at most 1/1024 of
// the values in it:
//
//     value   0 1 2 ... 2047 | 2048 2050 ... 4094 | 4096 4100 ...      each octave has 1024 buckets
//
// A percentile from the histogram is the middle of its bucket, with an error below 0.05 %. The
// maximum and the mean are always exact.
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "engine/base/int128.hpp"
#include "engine/base/time.hpp"
#include "model/results/wide.hpp"

namespace meseta {

// The percentiles, maximum and mean of a set of durations. The values are valid only if `count` is
// above 0.
struct Spread {
  std::uint64_t count = 0;
  Duration p50;
  Duration p90;
  Duration p99;
  Duration max;
  Duration mean;  // The mean, rounded down to a nanosecond.

  friend bool operator==(const Spread&, const Spread&) = default;
};

class Quantiles {
 public:
  // When the number of samples reaches this limit, the samples move into the histogram.
  static constexpr std::size_t kExactMax = 1'000'000;

  // Adds a sample, which must not be negative.
  void add(Duration sample);
  void add(Duration sample, std::uint32_t times);
  // Replaces the samples `a` and `b` with a single sample a + b. Both must have been added before.
  void join(Duration a, Duration b);

  [[nodiscard]] std::uint64_t count() const { return count_; }

  // Returns a percentile: the smallest sample that is greater than or equal to at least `per_mille`
  // thousandths of all samples. `per_mille` must be in [0, 1000], and there must be at least one
  // sample.
  [[nodiscard]] Duration at(std::uint32_t per_mille);
  [[nodiscard]] Duration max() const { return max_; }
  [[nodiscard]] Duration mean() const;  // Requires at least one sample.

  [[nodiscard]] Spread spread();

 private:
  void add_to_histogram(std::uint64_t value);
  void drop_joined();

  // All samples, in nanoseconds. Empty once the histogram is in use.
  std::vector<std::int64_t> exact_;
  // The number of samples in each bucket of the histogram. Empty while the samples are kept in
  // `exact_`.
  std::vector<std::uint64_t> buckets_;
  std::uint64_t count_ = 0;
  Duration min_;
  Duration max_;
  Int128 sum_ = 0;  // The sum of all samples, in nanoseconds.
  // The samples that join() has replaced, but that have not yet been removed from `exact_` or
  // `buckets_`.
  std::vector<std::int64_t> joined_;
};

}  // namespace meseta
