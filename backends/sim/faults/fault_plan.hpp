// FaultPlan is the schedule of a scenario's faults: when each begins and heals, and what it hits.
#pragma once

#include <array>
#include <functional>
#include <map>
#include <utility>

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

  // Adds a valid fault, whose `at` counts from `start`.
  void add(const FaultSpec& spec, const Topology& topology, const Scenario& scenario, Time start);
  // Drops the faults that have not begun, and heals the others. Those that hold work back run out,
  // as that work has its time already.
  void heal_all(Time now);
  // The listener is called before a fault begins or heals.
  using Listener = std::function<void(const Fault& fault, bool begins)>;
  void tell(Listener listener) { listener_ = std::move(listener); }

  // Faults that have begun and not healed.
  [[nodiscard]] std::uint32_t active() const { return active_; }
  [[nodiscard]] std::uint32_t begun() const { return begun_; }
  // Returns the time at which all faults that have begun are healed, which can be in the future.
  // Faults that never heal do not count.
  [[nodiscard]] Time calm_since() const { return healed_; }
  // Faults that have not begun, or will still heal.
  [[nodiscard]] std::uint32_t pending() const { return pending_; }

 private:
  enum Mark : std::uint32_t { Begin, Heal };

  struct Planned {
    Fault fault;
    bool of_leader;  // It hits the master that leads when it begins.
    Time until;      // kTimeMax if it does not heal.
    bool active = false;
  };

  void due(std::uint64_t what, std::uint32_t mark, Time now) override;
  void begin(Planned& planned, Time now);
  void heal(const Fault& fault, Time now);
  [[nodiscard]] FaultGroup* group(const Fault& fault) const;

  Agenda& agenda_;
  Agenda::DoerId doer_;
  ProcessControl& control_;
  Troubles& troubles_;
  Groups groups_;
  std::map<std::uint32_t, Planned> faults_;  // By number, until they are over.
  Listener listener_;
  Time healed_;
  std::uint32_t added_ = 0;
  std::uint32_t active_ = 0;
  std::uint32_t begun_ = 0;
  std::uint32_t pending_ = 0;
};

}  // namespace meseta
