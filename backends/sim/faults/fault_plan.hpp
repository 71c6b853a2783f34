// FaultPlan is the schedule of a scenario's faults: when each begins and heals, and what it hits.
#pragma once

#include <array>
#include <vector>

#include "backends/sim/agenda.hpp"
#include "backends/sim/faults/group.hpp"
#include "backends/sim/faults/process_control.hpp"
#include "backends/sim/faults/troubles.hpp"
#include "backends/sim/topology.hpp"
#include "model/scenario/fault_kinds.hpp"

namespace meseta {

class FaultPlan final : private Agenda::Doer {
 public:
  // By FaultKind::Of. Null if the kinds have no effect except as Troubles.
  using Groups = std::array<FaultGroup*, FaultKind::kGroups>;

  // All but the topology and the scenario must outlive the plan.
  FaultPlan(Agenda& agenda, ProcessControl& control, Troubles& troubles, const Groups& groups,
            const Topology& topology, const Scenario& scenario, Time start);

  // Faults that have begun and not healed.
  [[nodiscard]] std::uint32_t active() const { return active_; }
  [[nodiscard]] std::uint32_t begun() const { return begun_; }
  // Faults that have not begun, or will still heal.
  [[nodiscard]] std::uint32_t pending() const { return pending_; }

 private:
  enum Mark : std::uint32_t { Begin, Heal };

  struct Planned {
    Fault fault;
    bool of_leader;  // It hits the master that leads when it begins.
    Time until;      // kTimeMax if it does not heal.
  };

  void due(std::uint64_t what, std::uint32_t mark, Time now) override;
  void begin(Planned& planned, Time now);
  [[nodiscard]] FaultGroup* group(const Fault& fault) const;

  Agenda& agenda_;
  Agenda::DoerId doer_;
  ProcessControl& control_;
  Troubles& troubles_;
  Groups groups_;
  std::vector<Planned> faults_;
  std::uint32_t active_ = 0;
  std::uint32_t begun_ = 0;
  std::uint32_t pending_ = 0;
};

}  // namespace meseta
