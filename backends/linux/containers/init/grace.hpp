// Grace is the time that a task has to end after it was asked to.
#pragma once

#include <chrono>
#include <csignal>
#include <ctime>

namespace meseta::init {

class Grace {
 public:
  // The signal that asked the task to end says how long: see SIGTERM in init_protocol.hpp.
  void begin(const siginfo_t& asked);
  // The time left, but at most so many seconds.
  [[nodiscard]] timespec pause(int seconds_max) const;
  // True once, when the time is up.
  bool expired();

 private:
  using Clock = std::chrono::steady_clock;
  static constexpr Clock::time_point kNever = Clock::time_point::max();

  Clock::time_point end_ = kNever;
};

}  // namespace meseta::init
