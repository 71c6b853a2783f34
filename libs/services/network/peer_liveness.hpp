// PeerLiveness tracks, for one router, which other machines answer its probes. It works without a
// leader.
//
//   1. In each round the router sends a small probe to the other machines. Their kernels answer the
//      probe, even while their agents restart.
//   2. An agent counts as silent from the time its machine has missed kMissesMax probes in a row
//      until the next answer. The router counts rounds instead of time, so a pause of the router
//      itself makes no agent silent.
//   3. New connections avoid silent agents, unless all serving instances are on silent agents.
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
  static constexpr Duration kProbeInterval = seconds(1);
  static constexpr int kMissesMax = 4;

  using Agents = std::set<std::uint64_t>;  // A set of agents, each as AgentId::word().

  PeerLiveness() = default;
  // Starts with the agents that an earlier process of this router found to be silent.
  explicit PeerLiveness(Agents silent);

  // Records one round of probes. Every agent that is not in `missed` counts as having answered, so
  // each round must probe all agents for which has_missed() is true.
  void count_round(const Agents& missed);

  [[nodiscard]] bool has_missed(std::uint64_t agent) const { return misses_.contains(agent); }
  [[nodiscard]] const Agents& silent() const { return silent_; }

 private:
  std::map<std::uint64_t, int> misses_;
  Agents silent_;
};

// Returns the instances of the entry to which a router sends new connections. Instances on `silent`
// agents are left out, unless no other instance serves.
[[nodiscard]] std::vector<NetworkEntry::Member> targets_of(const NetworkEntry& entry,
                                                           const PeerLiveness::Agents& silent);

}  // namespace meseta::services
