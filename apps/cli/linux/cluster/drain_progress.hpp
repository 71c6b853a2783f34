// DrainProgress prints progress messages while service instances move off an agent that is being
// drained.
#pragma once

#include <chrono>
#include <map>
#include <string>

#include "cli/linux/cluster/known_agent.hpp"

namespace meseta::cli {

inline constexpr const char* kDrainTimeout = "10m";
inline constexpr std::chrono::milliseconds kDrainPoll(200);

// Reports on stderr that the `at_least` of a service blocks the drain, and returns the exit status
// for the command.
int report_stuck_drain(const std::string& wait_reason);

class DrainProgress {
 public:
  // Returns true if service instances still run on the agent, and prints their names to stderr
  // whenever the list changes. `agent` must come from a /slaves request with the `slave_id`
  // parameter, because only that response lists the instances.
  bool waits_for(const KnownAgent& agent);

 private:
  // The list of instances that was last printed for each agent, keyed by agent id.
  std::map<std::string, std::string> printed_;
};

}  // namespace meseta::cli
