// Framework is a client that launches tasks and acknowledges their updates.
//
// Without a rate it fills each offer at once. With one, tasks arrive at fixed times, whether or not
// the master keeps up, and the framework holds its offers until then.
#pragma once

#include <chrono>
#include <cstdint>
#include <deque>
#include <string>
#include <unordered_map>
#include <unordered_set>
#include <vector>

#include "bench/daemon/subscription.hpp"

namespace meseta::bench {

class Framework {
 public:
  struct Options {
    api::Encoding encoding = api::Encoding::Protobuf;
    std::uint32_t tasks = 0;
    std::uint32_t rate = 0;  // Tasks that arrive in a second. 0: all are there from the start.
    std::string command;
  };
  Framework(std::uint16_t port, Options options);

  struct Result {
    double seconds = 0;             // From the first launch to the end of the last task.
    std::vector<double> latencies;  // From a launch or an arrival to RUNNING, in ms, by size.
    int refused = 0;                // Refused calls.
  };
  // Runs until all tasks have ended.
  [[nodiscard]] Result run();

 private:
  using Clock = std::chrono::steady_clock;

  [[nodiscard]] Clock::time_point arrival_of(std::uint32_t task) const;
  [[nodiscard]] bool has_waiting_task(Clock::time_point now) const;
  void use_offers();
  void take(const api::ClientOffer& offer);
  void hear(const api::ClientStatus& status);

  Subscription subscription_;
  Options options_;
  std::deque<api::ClientOffer> offers_;  // Unused ones, the oldest first.
  std::uint32_t launched_ = 0;
  std::unordered_set<std::string> ended_;
  Clock::time_point begun_;
  std::unordered_map<std::string, Clock::time_point> waiting_;
  Result result_;
};

}  // namespace meseta::bench
