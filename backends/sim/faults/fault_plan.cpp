#include "backends/sim/faults/fault_plan.hpp"

#include <utility>

#include "backends/sim/faults/victims.hpp"
#include "engine/base/check.hpp"

namespace meseta {

FaultPlan::FaultPlan(Agenda& agenda, ProcessControl& control, Troubles& troubles,
                     const Groups& groups, const Topology& topology, const Scenario& scenario,
                     Time start)
    : agenda_(agenda),
      doer_(agenda.enroll(*this)),
      control_(control),
      troubles_(troubles),
      groups_(groups) {
  for (const FaultSpec& spec : scenario.faults) {
    CHECK(!spec.heal || fault_kind(spec.kind).heals != FaultKind::Heals::AtOnce);
    const auto number = static_cast<std::uint32_t>(faults_.size());
    const Time at = start + spec.at;
    Victims victims = victims_of(spec, scenario, topology);
    faults_.push_back({.fault = {.kind = spec.kind,
                                 .number = number,
                                 .size = spec.size,
                                 .role = victims.role,
                                 .victims = std::move(victims.indices)},
                       .of_leader = spec.master == FaultSpec::kLeader,
                       .until = spec.heal ? at + *spec.heal : kTimeMax});
    agenda_.add(doer_, at, number, Begin);
    if (spec.heal) agenda_.add(doer_, at + *spec.heal, number, Heal);
    pending_ += spec.heal ? 2 : 1;
  }
}

FaultGroup* FaultPlan::group(const Fault& fault) const {
  return groups_[static_cast<std::size_t>(fault_kind(fault.kind).of)];
}

void FaultPlan::begin(Planned& planned, Time now) {
  Fault& fault = planned.fault;
  if (planned.of_leader) {
    const auto leader = control_.leading_master();
    if (leader) fault.victims = {*leader};
  }
  ++begun_;
  if (fault_kind(fault.kind).heals != FaultKind::Heals::AtOnce) {
    ++active_;
    std::vector<Place> places;
    for (const std::uint32_t victim : fault.victims) {
      places.push_back(control_.seat(fault.role, victim).place);
    }
    troubles_.begin(fault.number, fault.kind, std::move(places), fault.size, planned.until);
  }
  if (FaultGroup* const does = group(fault)) does->begin(fault, now);
}

void FaultPlan::due(std::uint64_t what, std::uint32_t mark, Time now) {
  --pending_;
  Planned& planned = faults_[what];
  if (mark == Begin) return begin(planned, now);
  --active_;
  troubles_.end(planned.fault.number);
  if (FaultGroup* const does = group(planned.fault)) does->heal(planned.fault, now);
}

}  // namespace meseta
