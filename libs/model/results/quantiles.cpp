#include "model/results/quantiles.hpp"

#include <algorithm>
#include <bit>
#include <iterator>
#include <utility>

#include "engine/base/check.hpp"
#include "engine/base/int128.hpp"
#include "engine/base/vectors.hpp"

namespace meseta {

namespace {

constexpr unsigned kOctaveBits = 10;
constexpr std::size_t kBuckets = (64 - kOctaveBits) << kOctaveBits;

constexpr unsigned shift_of(std::uint64_t value) {
  const auto bits = static_cast<unsigned>(std::bit_width(value));
  return bits > kOctaveBits + 1 ? bits - kOctaveBits - 1 : 0;
}

constexpr std::size_t index_of(std::uint64_t value) {
  const unsigned shift = shift_of(value);
  return (std::size_t{shift} << kOctaveBits) + (value >> shift);
}

constexpr std::uint64_t middle_of(std::size_t index) {
  if (index < (2U << kOctaveBits)) return index;
  const auto shift = static_cast<unsigned>(index >> kOctaveBits) - 1;
  const std::uint64_t low = (index - (std::size_t{shift} << kOctaveBits)) << shift;
  return low + (std::uint64_t{1} << shift) / 2;
}

static_assert(index_of(INT64_MAX) < kBuckets);
static_assert(index_of(2047) == 2047 && index_of(2048) == 2048 && index_of(2049) == 2048);
static_assert(middle_of(index_of(4099)) == 4098);

}  // namespace

void Quantiles::add_to_histogram(std::uint64_t value) { ++buckets_[index_of(value)]; }

void Quantiles::add(Duration sample) {
  CHECK(sample >= Duration{});
  min_ = count_ == 0 ? sample : std::min(min_, sample);
  max_ = std::max(max_, sample);
  ++count_;
  sum_ += sample.ns;
  if (count_ < kExactMax && buckets_.empty()) {
    exact_.push_back(sample.ns);
    return;
  }
  if (buckets_.empty()) {
    buckets_.resize(kBuckets);
    for (const std::int64_t kept : exact_) add_to_histogram(static_cast<std::uint64_t>(kept));
    discard(exact_);
  }
  add_to_histogram(static_cast<std::uint64_t>(sample.ns));
}

void Quantiles::add(Duration sample, std::uint32_t times) {
  if (times == 0) return;
  const std::uint32_t more = times - 1;
  if (buckets_.empty() && count_ + times < kExactMax) {
    exact_.insert(exact_.end(), more, sample.ns);
  } else if (!buckets_.empty()) {
    buckets_[index_of(static_cast<std::uint64_t>(std::max(sample, Duration{}).ns))] += more;
  } else {
    for (std::uint32_t i = 0; i < times; ++i) add(sample);
    return;
  }
  add(sample);
  count_ += more;
  sum_ += Int128{sample.ns} * more;
}

void Quantiles::join(Duration a, Duration b) {
  CHECK(count_ >= 2);
  add(a + b);
  count_ -= 2;
  sum_ -= (a + b).ns;
  joined_.insert(joined_.end(), {a.ns, b.ns});
}

void Quantiles::drop_joined() {
  std::vector<std::int64_t> gone = std::exchange(joined_, {});
  if (!buckets_.empty()) {
    for (const std::int64_t sample : gone) --buckets_[index_of(static_cast<std::uint64_t>(sample))];
    return;
  }
  std::vector<std::int64_t> all = std::exchange(exact_, {});
  std::sort(all.begin(), all.end());
  std::sort(gone.begin(), gone.end());
  std::set_difference(all.begin(), all.end(), gone.begin(), gone.end(), std::back_inserter(exact_));
  CHECK(exact_.size() == count_);
}

Duration Quantiles::at(std::uint32_t per_mille) {
  CHECK(count_ > 0 && per_mille <= 1000);
  if (!joined_.empty()) drop_joined();
  const auto wanted = static_cast<std::uint64_t>((Uint128{count_} * per_mille + 999) / 1000);
  const std::uint64_t rank = std::max<std::uint64_t>(wanted, 1);
  if (rank == count_) return max_;
  if (buckets_.empty()) {
    const auto place = exact_.begin() + static_cast<std::ptrdiff_t>(rank - 1);
    std::nth_element(exact_.begin(), place, exact_.end());
    return {*place};
  }
  std::uint64_t seen = 0;
  std::size_t index = 0;
  while ((seen += buckets_[index]) < rank) ++index;
  return std::clamp(Duration{static_cast<std::int64_t>(middle_of(index))}, min_, max_);
}

Duration Quantiles::mean() const {
  CHECK(count_ > 0);
  return {static_cast<std::int64_t>(sum_ / static_cast<Int128>(count_))};
}

Spread Quantiles::spread() {
  if (count_ == 0) return {};
  return {
      .count = count_, .p50 = at(500), .p90 = at(900), .p99 = at(990), .max = max_, .mean = mean()};
}

}  // namespace meseta
