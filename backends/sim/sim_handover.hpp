// SimHandover computes the fitness reports of simulated masters, and makes the leader resign when
// Handover decides that a standby would do better.
//
// Like renewals of the lease, the reports cause no events. They are computed from the state of the
// world in rounds, five times per session timeout. An agent that is not registered is counted as
// asking every master to which it can open a session.
#pragma once

#include <functional>
#include <map>
#include <vector>

#include "backends/sim/sim_election.hpp"
#include "engine/master/handover.hpp"

namespace meseta {

class World;

class SimHandover final : private Agenda::Doer {
 public:
  // `after_round` is called after each round of reports, and may be empty. The world must already
  // have created its Faults object.
  SimHandover(const World& world, Agenda& agenda, SimElection& election, const Links& links,
              const Troubles& troubles, std::function<void()> after_round);

  // Restarts the rounds, which stop some time after the last fault has healed. Call this after
  // adding a fault.
  void resume();

 private:
  struct Term {
    Handover handover;
    Epoch epoch;
  };

  void due(std::uint64_t what, std::uint32_t mark, Time now) override;
  void check_leader(Time now);
  [[nodiscard]] bool defers(Place master) const;
  [[nodiscard]] MasterFitness report_of(Place master) const;
  [[nodiscard]] std::vector<MasterFitness> peer_reports(Place master) const;

  const World& world_;
  Agenda& agenda_;
  Agenda::DoerId doer_;
  SimElection& election_;
  const Links& links_;
  const Troubles& troubles_;
  std::function<void()> after_round_;
  // The number of masters. The masters have the lowest place numbers, and the agents follow them.
  std::uint32_t masters_;
  std::uint32_t agents_;
  std::map<NodeId, Term> terms_;  // The most recent term as leader of each master process.
  Duration settles_within_;
  Time changed_;  // The time of the latest round at which a fault had yet to begin or to end.
  bool idle_ = false;
};

}  // namespace meseta
