#include "backends/linux/io/reactor/real_clock.hpp"

#include <algorithm>
#include <ctime>
#include <utility>

namespace meseta {

namespace {

Time read(clockid_t clock) {
  timespec t{};
  clock_gettime(clock, &t);
  return Time{} + seconds(t.tv_sec) + nanoseconds(t.tv_nsec);
}

}  // namespace

RealClock::RealClock(std::function<void(Time)> wake, Time not_before)
    : wake_(std::move(wake)),
      offset_(std::max(read(CLOCK_REALTIME), not_before) - read(CLOCK_MONOTONIC)) {}

Time RealClock::now() const { return read(CLOCK_MONOTONIC) + offset_; }

}  // namespace meseta
