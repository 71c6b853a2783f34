// FaultPlan is the schedule of a scenario's faults: when each fault begins and heals, and which
// processes it affects.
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
  // The object that applies each group of fault kinds, indexed by FaultKind::Of. An entry is null
  // if the group's faults only need to be listed in Troubles.
  using Groups = std::array<FaultGroup*, FaultKind::kGroups>;

  // All arguments except the topology and the scenario must outlive the plan.
  FaultPlan(Agenda& agenda, ProcessControl& control, Troubles& troubles, const Groups& groups,
            const Topology& topology, const Scenario& scenario, Time start);

  // Adds a fault, which must be valid. The fault begins `spec.at` after `start`.
  void add(const FaultSpec& spec, const Topology& topology, const Scenario& scenario, Time start);
  // Drops the faults that have not begun, and heals the active faults. The exceptions are Clog and
  // HungDisk, which last until their planned end, because the work that they delay is already
  // scheduled for that time.
  void heal_all(Time now);
  // The listener is called before a fault begins or heals.
  using Listener = std::function<void(const Fault& fault, bool begins)>;
  void set_listener(Listener listener) { listener_ = std::move(listener); }

  // Returns the number of faults that have begun and not healed yet.
  [[nodiscard]] std::uint32_t active() const { return active_; }
  [[nodiscard]] std::uint32_t begun() const { return begun_; }
  // Returns the time by which all faults that have begun will have healed, which can be in the
  // future. Faults that never heal do not count.
  [[nodiscard]] Time calm_since() const { return healed_; }
  // Returns the number of scheduled changes that have not happened yet. The begin and the healing
  // of a fault count separately.
  [[nodiscard]] std::uint32_t pending() const { return pending_; }

 private:
  enum Mark : std::uint32_t { Begin, Heal };

  struct Planned {
    Fault fault;
    bool targets_leader;  // True if the fault affects the master that leads when the fault begins.
    Time until;           // The time at which the fault heals, or kTimeMax if it never does.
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
  // The faults that have not ended yet, keyed by their number.
  std::map<std::uint32_t, Planned> faults_;
  Listener listener_;
  Time healed_;
  std::uint32_t added_ = 0;
  std::uint32_t active_ = 0;
  std::uint32_t begun_ = 0;
  std::uint32_t pending_ = 0;
};

}  // namespace meseta
