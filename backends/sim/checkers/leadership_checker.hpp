// LeadershipChecker checks that a working master leads the cluster even while faults are active.
//
// A calm is a period in which no fault begins or ends. Suppose that a master without a fault can
// reach the store and a majority of the agents, and that these agents have no fault either. Then:
//   1. Within a bounded time, the leader is a master that can write, accepts sessions, and has at
//      least half of these agents registered.
//   2. The number of elections during the calm is at most the number of masters plus two.
// One more rule holds whether or not there is such a master:
//   3. The leader marks the agents that it cannot reach as unreachable, at most one session timeout
//      later than the only master of a cluster would.
//
// Nothing is checked while a master has a fault that makes it slow or erratic, because the masters'
// fitness reports do not show such faults. A new calm also begins when a master resigns because it
// has reached its limit of agent removals.
#pragma once

#include <map>
#include <set>
#include <utility>
#include <vector>

#include "backends/sim/checkers/checker.hpp"
#include "backends/sim/faults/troubles.hpp"

namespace meseta {

class World;

class LeadershipChecker final : public Checker {
 public:
  LeadershipChecker(const World& world, const Links& links, const Troubles& troubles);

  void check();  // Checks all rules at the current time. Call this every few seconds.

  [[nodiscard]] EventFilter watched() const override;
  void handled(const Handled& what, std::span<const Want> wants, Time now) override;

 private:
  void begin_calm();
  [[nodiscard]] bool linked(Place one, Place other) const;
  void check_availability(const Master* leader, Place place);
  void check_marking(const Master& leader, Place place);
  void fail(const std::string& what);

  const World& world_;
  const Links& links_;
  const Troubles& troubles_;
  // The number of masters. The masters have the lowest place numbers, and the agents follow them.
  std::uint32_t masters_;
  std::map<Text, std::uint32_t> agents_;  // The index of each agent, by hostname.
  Epoch epoch_;
  Time elected_at_;
  // The pairs (master, agent) for which the master's last ping report was PeerSilent.
  std::set<std::pair<NodeId, NodeId>> silent_;
  // The agents that registered while they were reported as silent. No further PeerSilent is
  // reported for them.
  std::set<NodeId> unpinged_;

  // The following fields describe the current calm, the period in which no fault begins or ends.
  std::uint64_t faults_pending_ = UINT64_MAX;
  std::uint64_t resignations_ = 0;
  Time began_;
  Time served_at_;
  Epoch first_epoch_;
  bool rules_apply_ = false;
  bool has_healthy_master_ = false;
  std::vector<std::uint32_t> healthy_agents_;
};

}  // namespace meseta
