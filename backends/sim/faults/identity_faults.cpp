#include "backends/sim/faults/identity_faults.hpp"

#include <algorithm>
#include <utility>
#include <variant>

#include "backends/sim/checkers/checkers.hpp"
#include "backends/sim/sim_store.hpp"
#include "model/components/simulated_team.hpp"
#include "model/scenario/fault_kinds.hpp"

namespace meseta {

namespace {

constexpr ClusterId kOtherCluster{0xc0ffee02};

}  // namespace

ClusterId cluster_of(const Scenario& scenario) {
  return has_fault_of(FaultKind::Of::Identities, scenario.faults) ? kSimulatedCluster : ClusterId{};
}

void IdentityFaults::begin(const Fault& fault, Time now) {
  if (fault.role == Boot::Role::Master) return restore_registry(fault, now);
  for (const std::uint32_t victim : fault.victims) {
    processes_.reboot(Boot::Role::Agent, victim, [&] {
      if (fault.kind == Trouble::OtherCluster) return enter_other_cluster(victim);
      control_.reformat(Boot::Role::Agent, victim);
    });
  }
}

void IdentityFaults::heal(const Fault& fault, Time) {
  for (const std::uint32_t victim : fault.victims) {
    if (fault.kind == Trouble::OtherCluster) {
      processes_.reboot(Boot::Role::Agent, victim, [&] { leave_other_cluster(victim); });
    } else {
      processes_.restart(Boot::Role::Agent, victim);
    }
  }
}

void IdentityFaults::restore_registry(const Fault& fault, Time now) {
  const Time backup =
      fault.kind == Trouble::LoseRegistry ? Time{} : std::max(Time{}, now - Duration{fault.size});
  processes_.restart_all(Boot::Role::Master, cast_.count(Boot::Role::Master),
                         [&] { checkers_.restored(store_.restore_registry(backup), now); });
  // The backup has the policies from the time when it was taken, so the operator must compare them
  // again.
  operators_.look_soon(now);
  SimulatedTeam* const team = SimulatedTeam::of(cast_);
  if (team == nullptr || !team->has_namespace()) return;
  team->restore(backup == Time{} ? std::nullopt : std::optional(now - backup));
  processes_.restart(Boot::Role::Scheduler, *cast_.services_index());
}

// Gives the agent a disk from another cluster. The disk is a copy of the next agent's disk with a
// different cluster id, so the same agent ids and task names are in use in both clusters.
void IdentityFaults::enter_other_cluster(std::uint32_t agent) {
  OwnDisk& own = own_disks_[agent];
  if (own.faults++ > 0) return;
  const std::uint32_t next = (agent + 1) % cast_.count(Boot::Role::Agent);
  AgentIdentity identity{{1, next}, kOtherCluster};
  std::vector<Ref<Record>> records;
  for (Record& record : store_.records(control_.seat(Boot::Role::Agent, next).place)) {
    if (const auto* const known = std::get_if<AgentIdentity>(&record)) {
      if (known->agent.valid()) identity.agent = known->agent;
      continue;
    }
    records.push_back(make_ref(std::move(record)));
  }
  identity.agent.cluster = kOtherCluster;
  records.push_back(make_ref(Record{identity}));
  own.records =
      store_.replace_disk(control_.seat(Boot::Role::Agent, agent).place, std::move(records));
}

void IdentityFaults::leave_other_cluster(std::uint32_t agent) {
  const auto own = own_disks_.find(agent);
  if (--own->second.faults > 0) return;
  store_.replace_disk(control_.seat(Boot::Role::Agent, agent).place,
                      std::move(own->second.records));
  own_disks_.erase(own);
}

}  // namespace meseta
