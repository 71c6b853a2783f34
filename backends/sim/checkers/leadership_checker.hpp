// LeadershipChecker is the check that a useful master leads while faults last.
//
// A calm is a time in which no fault begins or ends. If some master without a fault reaches the
// store and most agents, which have none either, then within a bound
//   1. a master leads that can write, accepts sessions, and has half of these agents or more;
//   2. and the calm has no more elections than masters, and two.
// Whether or not there is such a master,
//   3. the leader marks agents that it cannot reach, at most a session timeout later than a single
//      master would.
//
// Nothing is expected while a master has a fault that makes it slow or erratic: no report shows
// those. A master that resigns for its limit of removals begins a new calm.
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

  void check();  // To be called every few seconds.

  [[nodiscard]] EventFilter watched() const override;
  void handled(const Handled& what, std::span<const Want> wants, Time now) override;

 private:
  void begin_calm();
  [[nodiscard]] bool linked(Place one, Place other) const;
  void check_service(const Master* leader, Place place);
  void check_marking(const Master& leader, Place place);
  void fail(const std::string& what);

  const World& world_;
  const Links& links_;
  const Troubles& troubles_;
  std::uint32_t masters_;                 // They have the first places, and the agents the next.
  std::map<Text, std::uint32_t> agents_;  // By hostname.
  Epoch epoch_;
  Time elected_at_;
  std::set<std::pair<NodeId, NodeId>> silent_;  // Masters with their agents.
  std::set<NodeId> unpinged_;  // Agents that registered while silent, and so cannot fall silent.

  // Of the present calm.
  std::uint64_t faults_pending_ = UINT64_MAX;
  std::uint64_t resignations_ = 0;
  Time began_;
  Time served_at_;
  Epoch first_epoch_;
  bool expects_ = false;
  bool has_sound_master_ = false;
  std::vector<std::uint32_t> sound_agents_;
};

}  // namespace meseta
