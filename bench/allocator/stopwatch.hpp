// Stopwatch is a timer for the thread's processor time and for wall time.
//
// Processor time is compared, as other programs may run at the same time. Reading it takes a third
// of a microsecond. So very short operations are measured many times by wall time, and the median
// is taken.
#pragma once

#include <cstdint>
#include <ctime>

namespace meseta::bench {

struct Spent {
  std::int64_t cpu_ns = 0;
  std::int64_t wall_ns = 0;
};

inline void add(Spent& sum, const Spent& spent) {
  sum.cpu_ns += spent.cpu_ns;
  sum.wall_ns += spent.wall_ns;
}

inline std::int64_t clock_ns(clockid_t clock) {
  timespec t{};
  clock_gettime(clock, &t);
  return std::int64_t{t.tv_sec} * 1'000'000'000 + t.tv_nsec;
}

inline std::int64_t wall_ns() { return clock_ns(CLOCK_MONOTONIC); }

template <class Work>
Spent timed(Work&& work) {
  const std::int64_t wall = wall_ns();
  const std::int64_t cpu = clock_ns(CLOCK_THREAD_CPUTIME_ID);
  work();
  return {clock_ns(CLOCK_THREAD_CPUTIME_ID) - cpu, wall_ns() - wall};
}

}  // namespace meseta::bench
