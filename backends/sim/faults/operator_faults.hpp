// OperatorFaults is an operator that changes policies, maintenance and agents at random moments.
//
// The active faults define a target state. The operator compares it with the registry of the
// leading master and sends calls for the differences, one of each kind at a time, until there are
// none: a call may be lost with its master. After the last fault the target state is that of the
// scenario.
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
  // Compares at once, and again for some time.
  void look_soon(Time now);
  // There are other operators. This one reverts only what its faults have hit lately.
  void leave_others_changes() { alone_ = false; }

 private:
  struct Wish {
    Fault fault;
    Time since;
  };

  void due(std::uint64_t what, std::uint32_t mark, Time now) override;

  // Each sends at most one call. True if it did.
  [[nodiscard]] bool set_weights(const Registry& known);
  [[nodiscard]] bool set_quotas(const Registry& known);
  [[nodiscard]] bool set_rate_limits(const Registry& known);
  [[nodiscard]] bool set_whitelist(Epoch epoch);
  [[nodiscard]] bool set_agents(const Registry& known);
  [[nodiscard]] bool set_maintenance(const Registry& known);

  template <class Call>
  bool say(Call call);
  // What the active faults of this kind hit: hosts of agents; roles or principals, with the size.
  [[nodiscard]] std::set<Text> hosts(Trouble kind) const;
  [[nodiscard]] std::map<Text, std::int64_t> roles(Trouble kind) const;
  [[nodiscard]] std::map<Text, std::int64_t> principals(Trouble kind) const;
  [[nodiscard]] std::vector<MaintenanceWindow> schedule() const;
  void note_hits();
  [[nodiscard]] bool manages(Trouble kind, const Text& name) const;
  [[nodiscard]] bool manages(const Machine& machine) const;

  const ProcessControl& control_;
  Loop& loop_;
  Agenda& agenda_;
  Agenda::DoerId doer_;
  const ScenarioComponents& cast_;
  const PolicySpec& policy_;
  const Troubles& troubles_;

  Time now_;  // Of the current comparison.
  std::vector<Wish> wishes_;
  std::set<Text> roles_;  // All roles changed so far.
  using Whitelist = std::optional<std::vector<Text>>;
  // The last whitelist sent, and to the master of which epoch: it is not in the registry.
  Epoch told_;
  Whitelist whitelist_;
  std::uint64_t calls_ = 0;
  Time until_;              // When it stops comparing.
  Duration pause_;          // Until the next comparison.
  std::uint32_t mark_ = 0;  // Of the valid agenda entry.
  bool alone_ = true;
  std::set<std::pair<Trouble, Text>> hits_;  // Roles, principals and hosts, unless it is alone.
};

}  // namespace meseta
