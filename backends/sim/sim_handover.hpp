// SimHandover is the reports of simulated masters, and resigns for a leader when Handover says so.
//
// Like renewals of the lease, reports take no events. They are read from the world five times in a
// session timeout. An agent that is not registered asks each master to which it can open a session.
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
  // `after_round` may be empty. The world's faults must exist.
  SimHandover(const World& world, Agenda& agenda, SimElection& election, const Links& links,
              const Troubles& troubles, std::function<void()> after_round);

  // Goes on with the rounds after a fault was added.
  void resume();

 private:
  struct Term {
    Handover handover;
    Epoch epoch;
  };

  void due(std::uint64_t what, std::uint32_t mark, Time now) override;
  void judge_leader(Time now);
  [[nodiscard]] bool defers(Place master) const;
  [[nodiscard]] MasterFitness report_of(Place master) const;
  [[nodiscard]] std::vector<MasterFitness> reports_beside(Place master) const;

  const World& world_;
  Agenda& agenda_;
  Agenda::DoerId doer_;
  SimElection& election_;
  const Links& links_;
  const Troubles& troubles_;
  std::function<void()> after_round_;
  std::uint32_t masters_;  // They have the first places, and the agents the next.
  std::uint32_t agents_;
  std::map<NodeId, Term> terms_;  // The latest of each process.
  Duration settles_within_;
  Time changed_;  // The latest round after which a fault began or ended.
  bool rests_ = false;
};

}  // namespace meseta
