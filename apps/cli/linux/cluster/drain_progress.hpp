// DrainProgress is what a command says while instances of the cluster's services leave an agent.
#pragma once

#include <chrono>
#include <map>
#include <string>

#include "cli/linux/cluster/known_agent.hpp"

namespace meseta::cli {

inline constexpr const char* kDrainTimeout = "10m";
inline constexpr std::chrono::milliseconds kDrainPoll(200);

// Says that `at_least` holds a drain up, and returns the exit status.
int stuck_drain(const std::string& obstacle);

class DrainProgress {
 public:
  // Whether the agent has such instances. It names them on the error output if they have changed.
  // `agent` is from a page that was asked for its id.
  bool waits_for(const KnownAgent& agent);

 private:
  std::map<std::string, std::string> said_;  // By the id of the agent.
};

}  // namespace meseta::cli
