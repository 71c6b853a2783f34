// AgentProbes counts the agents that can reach a standby master. The standby knows of such an agent
// because the agent probes it to ask for the leader.
//
// Agents always open the connections, so only this direction matters. An agent probes each second
// while no leader answers it. An agent that probes only briefly has found its leader, and is not
// counted.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <string>

#include "engine/base/time.hpp"

namespace meseta {

class AgentProbes {
 public:
  static constexpr std::size_t kAgentsMax = 200'000;

  void add(const std::string& process, Time now) {
    if (agent_probes_.size() == kAgentsMax) return;
    agent_probes_.try_emplace(std::hash<std::string>()(process), Probes{.first = now})
        .first->second.latest = now;
  }
  // Returns the number of agents that have probed at or after `since`, and have been probing for at
  // least 500 ms. Forgets the agents whose latest probe was before `since`.
  [[nodiscard]] std::uint32_t count_since(Time since) {
    std::erase_if(agent_probes_, [&](const auto& agent) { return agent.second.latest < since; });
    return static_cast<std::uint32_t>(
        std::count_if(agent_probes_.begin(), agent_probes_.end(), [](const auto& agent) {
          return agent.second.latest - agent.second.first >= milliseconds(500);
        }));
  }

 private:
  struct Probes {
    Time first;
    Time latest;
  };

  // The probes of each agent. The key is a hash of the agent's process name, because the sender can
  // make the name arbitrarily long.
  std::map<std::size_t, Probes> agent_probes_;
};

}  // namespace meseta
