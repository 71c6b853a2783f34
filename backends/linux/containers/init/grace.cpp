#include "backends/linux/containers/init/grace.hpp"

#include <algorithm>

namespace meseta::init {

using std::chrono::nanoseconds;
using std::chrono::seconds;

// If the task is asked to stop more than once, the earliest deadline applies.
void Grace::begin(const siginfo_t& asked) {
  if (asked.si_code != SI_QUEUE) return;
  end_ = std::min(end_, Clock::now() + std::chrono::milliseconds(asked.si_value.sival_int));
}

timespec Grace::time_left(int seconds_max) const {
  const auto left = std::clamp<nanoseconds>(end_ - Clock::now(), nanoseconds(0),
                                            nanoseconds(seconds(seconds_max)));
  return {.tv_sec = left / seconds(1), .tv_nsec = (left % seconds(1)).count()};
}

bool Grace::expired() {
  if (Clock::now() < end_) return false;
  end_ = kNever;
  return true;
}

}  // namespace meseta::init
