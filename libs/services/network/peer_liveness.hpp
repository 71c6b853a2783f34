// PeerLiveness is what one router knows about which other machines answer. It needs no leader.
//
//   1. In each round the router sends the other machines a small probe. Their kernels answer it,
//      also while their agents restart.
//   2. An agent is silent once its machine has missed kMissesMax probes in a row, and until the
//      next answer. A router counts rounds and not time, so its own pause makes no agent silent.
//   3. New connections avoid silent agents, unless all instances that serve are on such agents.
//
// The scheduler does not use this result. It replaces the instances of a silent agent only when the
// master has lost that agent.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <vector>

#include "services/network/network_entry.hpp"

namespace meseta::services {

class PeerLiveness {
 public:
  static constexpr Duration kRound = seconds(1);
  static constexpr int kMissesMax = 4;

  using Agents = std::set<std::uint64_t>;  // Each is an AgentId::word().

  PeerLiveness() = default;
  // Continues with the result of an earlier process.
  explicit PeerLiveness(Agents silent);

  // All agents that are not in `missed` count as having answered. So each round must probe the
  // agents for which has_missed() is true.
  void count_round(const Agents& missed);

  [[nodiscard]] bool has_missed(std::uint64_t agent) const { return misses_.contains(agent); }
  [[nodiscard]] const Agents& silent() const { return silent_; }

 private:
  std::map<std::uint64_t, int> misses_;
  Agents silent_;
};

// Returns the members of the entry to which a router leads new connections.
[[nodiscard]] std::vector<NetworkEntry::Member> targets_of(const NetworkEntry& entry,
                                                           const PeerLiveness::Agents& silent);

}  // namespace meseta::services
