// LaunchProbe is a framework that fills a cluster with lasting tasks, and then times short ones
// from their ACCEPT call to TASK_RUNNING.
//
// It keeps its offers, and launches at its own pace, whether earlier tasks run or not. So a pause
// of the master counts for every launch that falls into it.
#pragma once

#include <chrono>
#include <cstdint>
#include <deque>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "bench/daemon/timed_launches.hpp"

namespace meseta::bench {

class LaunchProbe {
 public:
  using Clock = std::chrono::steady_clock;
  // A real agent starts processes and syncs its checkpoint. It is known by its disk.
  enum class Agents : std::uint8_t { Simulated, Real };

  explicit LaunchProbe(std::uint16_t port) : framework_(port, api::Encoding::Protobuf) {}

  // Returns when they run on the simulated agents.
  void fill(std::uint32_t agents, std::uint32_t tasks_on_each);
  // Appends the latencies, in milliseconds.
  void measure(Agents agents, Clock::duration span, std::vector<double>& latencies);

 private:
  void launch(Agents agents, const std::string& prefix, std::uint32_t count);
  void hear(std::vector<double>& latencies);

  TimedLaunches framework_;
  std::set<AgentId> real_agents_;
  std::map<Agents, std::deque<Offer>> offers_;
};

}  // namespace meseta::bench
