// Waiting is how a test runs a reactor, so that a busy machine does not make it fail and a mistake
// does not make it hang.
#pragma once

#include <gtest/gtest.h>

#include <cstdint>

#include "backends/linux/io/reactor/reactor.hpp"

namespace meseta {

// Only a test that fails waits so long.
inline constexpr Duration kWaitMax = seconds(60);

// Runs the reactor until `holds()` is true once, which it need not stay. False: it never was.
template <class Holds>
[[nodiscard]] bool eventually(Reactor& reactor, const Holds& holds, Duration most = kWaitMax) {
  const Time deadline = reactor.clock().now() + most;
  constexpr int kRoundsMin = 20;  // Also if this process had no processor until the deadline.
  for (int i = 0; !holds(); ++i) {
    if (i >= kRoundsMin && reactor.clock().now() >= deadline) return false;
    reactor.run_for(milliseconds(2));
  }
  return true;
}

inline void run_until_stopped(Reactor& reactor) {
  const Time deadline = reactor.clock().now() + kWaitMax;
  reactor.run_for(kWaitMax);
  EXPECT_TRUE(reactor.clock().now() < deadline) << "the reactor was not stopped";
}

// Runs it for at least `span`. Time in which this process has no processor hardly counts.
inline void run_awake_for(Reactor& reactor, Duration span) {
  for (std::int64_t i = 0; i < span / milliseconds(1); ++i) reactor.run_for(milliseconds(1));
}

}  // namespace meseta
