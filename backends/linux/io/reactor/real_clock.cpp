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

// Returns the distance from the monotonic clock to the time of day. The time of day is read first,
// so a delay between the two readings cannot put now() ahead of the system's clock.
Duration monotonic_offset(Time not_before) {
  const Time start = std::max(read(CLOCK_REALTIME), not_before);
  return start - read(CLOCK_MONOTONIC);
}

}  // namespace

RealClock::RealClock(std::function<void(Time)> wake, Time not_before)
    : wake_(std::move(wake)), offset_(monotonic_offset(not_before)) {}

Time RealClock::now() const { return read(CLOCK_MONOTONIC) + offset_; }

}  // namespace meseta
