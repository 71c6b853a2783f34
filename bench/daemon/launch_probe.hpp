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

#include "bench/daemon/subscription.hpp"

namespace meseta::bench {

class LaunchProbe {
 public:
  using Clock = std::chrono::steady_clock;
  // A real agent starts processes and syncs its checkpoint. It is known by its disk.
  enum class Agents : std::uint8_t { Simulated, Real };

  explicit LaunchProbe(std::uint16_t port) : subscription_(port, api::Encoding::Protobuf) {}

  // Returns when they run on the simulated agents.
  void fill(std::uint32_t agents, std::uint32_t tasks_on_each);
  // Appends the latencies, in milliseconds.
  void measure(Agents agents, Clock::duration span, std::vector<double>& latencies);

 private:
  void launch(Agents agents, const std::string& prefix, std::uint32_t count);
  void hear(std::vector<double>& latencies);

  Subscription subscription_;
  std::set<std::string> real_agents_;
  std::map<Agents, std::deque<api::ClientOffer>> offers_;
  std::map<std::string, Clock::time_point> waiting_;
  std::uint32_t launched_ = 0;
};

}  // namespace meseta::bench
