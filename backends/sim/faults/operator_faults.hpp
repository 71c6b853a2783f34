// OperatorFaults simulates an operator who changes policies, maintenance schedules and the state of
// agents at random moments.
//
// The active faults define a target state. The operator compares that state with the registry of
// the leading master, and sends calls to remove the differences. A call can be lost with its
// master, so the operator repeats the comparison until no difference is left. After the last fault
// has healed, the target state is the state that the scenario specifies.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "backends/sim/agenda.hpp"
#include "backends/sim/faults/group.hpp"
#include "backends/sim/faults/process_control.hpp"
#include "backends/sim/faults/troubles.hpp"
#include "engine/loop/loop.hpp"
#include "engine/registry/registry.hpp"
#include "model/components/scenario_components.hpp"

namespace meseta {

class OperatorFaults final : public FaultGroup, private Agenda::Doer {
 public:
  OperatorFaults(const ProcessControl& control, Loop& loop, Agenda& agenda,
                 const ScenarioComponents& cast, const PolicySpec& policy, const Troubles& troubles)
      : control_(control),
        loop_(loop),
        agenda_(agenda),
        doer_(agenda.enroll(*this)),
        cast_(cast),
        policy_(policy),
        troubles_(troubles) {}

  void begin(const Fault& fault, Time now) override;
  void heal(const Fault& fault, Time now) override;
  // Compares the target state with the leader's registry now, and keeps repeating that comparison
  // for some time.
  void look_soon(Time now);
  // Declares that other operators also change the cluster. This operator then reverts only the
  // settings that its own faults have changed recently.
  void allow_other_operators() { alone_ = false; }

 private:
  struct ActiveFault {
    Fault fault;
    Time since;
  };

  void due(std::uint64_t what, std::uint32_t mark, Time now) override;

  // Each of these functions compares one kind of setting with the target state, and sends the calls
  // that correct it. Each returns true if it found a difference.
  [[nodiscard]] bool set_weights(const Registry& known);
  [[nodiscard]] bool set_quotas(const Registry& known);
  [[nodiscard]] bool set_rate_limits(const Registry& known);
  [[nodiscard]] bool set_whitelist(Epoch epoch);
  [[nodiscard]] bool set_agents(const Registry& known);
  [[nodiscard]] bool set_maintenance(const Registry& known);

  template <class Call>
  bool send(Call call);
  // These functions return the targets of the active faults of one kind: the hostnames of agents,
  // or the roles or principals, each with the size of its fault.
  [[nodiscard]] std::set<Text> hosts(Trouble kind) const;
  [[nodiscard]] std::map<Text, std::int64_t> roles(Trouble kind) const;
  [[nodiscard]] std::map<Text, std::int64_t> principals(Trouble kind) const;
  [[nodiscard]] std::vector<MaintenanceWindow> schedule() const;
  void record_targets();
  [[nodiscard]] bool manages(Trouble kind, const Text& name) const;
  [[nodiscard]] bool manages(const Machine& machine) const;

  const ProcessControl& control_;
  Loop& loop_;
  Agenda& agenda_;
  Agenda::DoerId doer_;
  const ScenarioComponents& cast_;
  const PolicySpec& policy_;
  const Troubles& troubles_;

  Time now_;  // The time of the current comparison.
  std::vector<ActiveFault> active_faults_;
  std::set<Text> roles_;  // All roles changed so far.
  using Whitelist = std::optional<std::vector<Text>>;
  // The last whitelist that was sent, and the epoch of the master that it was sent to. They are
  // remembered here because the registry does not store the whitelist.
  Epoch whitelist_epoch_;
  Whitelist whitelist_;
  std::uint64_t calls_ = 0;
  Time until_;      // The time at which the operator stops comparing.
  Duration pause_;  // The delay until the next comparison.
  // The mark of the current agenda entry. Entries with another mark are ignored.
  std::uint32_t mark_ = 0;
  bool alone_ = true;
  // The roles, principals and hosts that faults have changed recently. Used only if there are other
  // operators.
  std::set<std::pair<Trouble, Text>> recent_targets_;
};

}  // namespace meseta
