#include "bench/daemon/task_load.hpp"

#include <deque>

#include "bench/daemon/timed_launches.hpp"

namespace meseta::bench {

TaskLoad::Result TaskLoad::run(std::uint16_t port) const {
  using SteadyClock = TimedLaunches::Clock;
  TimedLaunches framework(port, encoding);
  std::deque<Offer> offers;  // Unused ones, the oldest first.
  SteadyClock::time_point begun;
  Result result;
  while (framework.ended() < tasks) {
    for (Offer& offer : framework.serve(result.latencies)) offers.push_back(std::move(offer));
    const auto now = SteadyClock::now();
    if (framework.launched() == 0) begun = now;
    // Tasks arrive at the beginning of a millisecond, as no wait is shorter.
    const auto arrival = [&](std::size_t task) {
      return rate == 0 ? now : begun + std::chrono::milliseconds(task * 1'000 / rate);
    };
    const auto waits = [&](std::size_t task) { return task < tasks && arrival(task) <= now; };
    for (; !offers.empty() && waits(framework.launched()); offers.pop_front()) {
      const auto room = static_cast<std::size_t>(offers.front().resources.cpus().milli / 1'000);
      std::vector<SteadyClock::time_point> since;
      for (std::size_t task = framework.launched(); since.size() < room && waits(task); ++task) {
        since.push_back(arrival(task));
      }
      framework.launch(offers.front(), "t", since);
    }
  }
  result.seconds = std::chrono::duration<double>(SteadyClock::now() - begun).count();
  return result;
}

}  // namespace meseta::bench
