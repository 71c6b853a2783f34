// AgentProbes is how a standby knows which agents it reaches: each one asks it for the leader.
//
// Agents make the connections, so no other direction matters. They ask each second while no leader
// answers them. One that asks only for a moment has found its leader, and does not count.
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
  // Forgets the others.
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

  std::map<std::size_t, Probes>
      agent_probes_;  // By a hash, as the caller chooses the length of the name.
};

}  // namespace meseta
