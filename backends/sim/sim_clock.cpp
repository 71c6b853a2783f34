#include "backends/sim/sim_clock.hpp"

#include <algorithm>

#include "engine/base/check.hpp"
#include "engine/base/int128.hpp"

namespace meseta {

namespace {

constexpr Int128 kBillion = 1'000'000'000;
constexpr Duration kOffsetMax = days(3653);

template <class Number>
Number floor_quotient(Number a, Number b) {
  const Number quotient = a / b;
  return a % b < 0 ? quotient - 1 : quotient;
}

// Divides and rounds down. Uses the much faster 64-bit division if `a` fits into 64 bits, which is
// nearly always true when a drift is computed.
Int128 floor_divide(Int128 a, Int128 b) {
  const auto low = static_cast<std::int64_t>(a);
  return low == a ? floor_quotient(low, static_cast<std::int64_t>(b)) : floor_quotient(a, b);
}

Time clamp(Int128 ns) {
  const Int128 low = INT64_MIN;
  const Int128 high = kTimeMax.ns - 1;
  return {static_cast<std::int64_t>(std::clamp(ns, low, high))};
}

}  // namespace

void SimClock::wake(Time at) { wake_ = at; }

void SimClock::set_skew(NodeId node, Skew skew) {
  CHECK(skew.drift_ppb > -kBillion);
  CHECK(skew.drift_ppb <= kBillion);
  CHECK(-kOffsetMax <= skew.offset);
  CHECK(skew.offset <= kOffsetMax);
  if (node.value >= clocks_.size()) {
    if (skew == Skew{}) return;
    clocks_.resize(node.value + 1);
  }
  clocks_[node.value] = {now_, skew};
}

void SimClock::change(NodeId node, Duration leap, std::int64_t drift_ppb) {
  CHECK(leap >= Duration{});
  set_skew(node, {local(node, now_) - now_ + leap, drift_ppb});
}

Time SimClock::skewed_local(const NodeClock& clock, Time global) {
  const Int128 elapsed = Int128{global.ns} - clock.start.ns;
  const Int128 gained = floor_divide(elapsed * clock.skew.drift_ppb, kBillion);
  return clamp(Int128{global.ns} + clock.skew.offset.ns + gained);
}

// Inverts skewed_local(). With d = t - start and q = 10^9 + drift, local(t) is start + offset +
// floor(d * q / 10^9). So local(t) >= l if and only if d >= ceil((l - start - offset) * 10^9 / q).
Time SimClock::skewed_global(const NodeClock& clock, Time local) {
  const Int128 shown = Int128{local.ns} - clock.start.ns - clock.skew.offset.ns;
  const Int128 elapsed = -floor_divide(-shown * kBillion, kBillion + clock.skew.drift_ppb);
  return clamp(Int128{clock.start.ns} + elapsed);
}

}  // namespace meseta
