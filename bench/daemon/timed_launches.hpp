// TimedLaunches is a framework that launches tasks of one CPU, acknowledges their updates, and
// notes how long each takes to run. A task that fails, or a refused call, ends the program.
#pragma once

#include <chrono>
#include <string>
#include <unordered_map>
#include <unordered_set>
#include <vector>

#include "planning/calibrate/mock_framework.hpp"

namespace meseta::bench {

// Sends, and receives for at most `wait`. An error ends the program.
void serve_or_exit(planning::MasterConnections& wires, Duration wait);

class TimedLaunches {
 public:
  using Clock = std::chrono::steady_clock;

  TimedLaunches(std::uint16_t port, api::Encoding encoding);

  // Launches one task for each time, at which its latency begins. `prefix` begins their names.
  void launch(const Offer& offer, const std::string& prefix,
              const std::vector<Clock::time_point>& since);
  // Returns the new offers, after a millisecond at most. Appends latencies, in milliseconds.
  [[nodiscard]] std::vector<Offer> serve(std::vector<double>& latencies);

  [[nodiscard]] std::size_t launched() const { return launched_; }
  [[nodiscard]] std::size_t waiting() const { return waiting_.size(); }
  [[nodiscard]] std::size_t ended() const { return ended_.size(); }

 private:
  Bodies bodies_;
  planning::MasterConnections wires_;
  planning::MockFramework framework_;
  Text payload_;
  std::size_t launched_ = 0;
  std::unordered_map<std::string, Clock::time_point> waiting_;
  std::unordered_set<std::string> ended_;  // An update is repeated if its acknowledgement is late.
};

}  // namespace meseta::bench
