// Grace tracks the grace period: the time that a task has to exit after it was asked to stop.
#pragma once

#include <chrono>
#include <csignal>
#include <ctime>

namespace meseta::init {

class Grace {
 public:
  // Starts the grace period. Its length comes with the signal `asked` (see SIGTERM in
  // init_protocol.hpp).
  void begin(const siginfo_t& asked);
  // Returns the time left in the grace period, but at most `seconds_max` seconds.
  [[nodiscard]] timespec time_left(int seconds_max) const;
  // Returns true on the first call after the grace period has ended, and false on all other calls.
  bool expired();

 private:
  using Clock = std::chrono::steady_clock;
  static constexpr Clock::time_point kNever = Clock::time_point::max();

  Clock::time_point end_ = kNever;
};

}  // namespace meseta::init
