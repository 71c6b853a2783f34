// AgentKnocks is how a standby knows which agents it reaches: those that ask it for the leader.
//
// Agents make the connections, so no other direction matters. They ask each second while no leader
// answers them, and not at other times.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <string>

#include "engine/base/time.hpp"

namespace meseta {

class AgentKnocks {
 public:
  static constexpr std::size_t kAgentsMax = 200'000;

  void add(const std::string& process, Time now) {
    if (latest_.size() < kAgentsMax) latest_[std::hash<std::string>()(process)] = now;
  }
  // Forgets the others.
  [[nodiscard]] std::uint32_t count_since(Time since) {
    std::erase_if(latest_, [&](const auto& knock) { return knock.second < since; });
    return static_cast<std::uint32_t>(latest_.size());
  }

 private:
  std::map<std::size_t, Time> latest_;  // By a hash, as the caller chooses the length of the name.
};

}  // namespace meseta
