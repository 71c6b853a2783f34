#include "backends/sim/faults/fault_plan.hpp"

#include <algorithm>
#include <utility>

#include "backends/sim/faults/victims.hpp"
#include "engine/base/check.hpp"

namespace meseta {

namespace {

// Returns true for the faults that cannot heal early, because new messages and writes would still
// queue behind those that the fault has already delayed.
bool holds_work_back(Trouble kind) { return kind == Trouble::Clog || kind == Trouble::HungDisk; }

}  // namespace

FaultPlan::FaultPlan(Agenda& agenda, ProcessControl& control, Troubles& troubles,
                     const Groups& groups, const Topology& topology, const Scenario& scenario,
                     Time start)
    : agenda_(agenda),
      doer_(agenda.enroll(*this)),
      control_(control),
      troubles_(troubles),
      groups_(groups) {
  for (const FaultSpec& spec : scenario.faults) add(spec, topology, scenario, start);
}

void FaultPlan::add(const FaultSpec& spec, const Topology& topology, const Scenario& scenario,
                    Time start) {
  CHECK(!spec.heal || fault_kind(spec.kind).heals != FaultKind::Heals::AtOnce);
  const std::uint32_t number = added_++;
  const Time at = start + spec.at;
  Victims victims = victims_of(spec, scenario, topology);
  faults_.emplace(number, Planned{.fault = {.kind = spec.kind,
                                            .number = number,
                                            .size = spec.size,
                                            .role = victims.role,
                                            .victims = std::move(victims.indices)},
                                  .targets_leader = spec.master == FaultSpec::kLeader,
                                  .until = spec.heal ? at + *spec.heal : kTimeMax});
  agenda_.add(doer_, at, number, Begin);
  if (spec.heal) agenda_.add(doer_, at + *spec.heal, number, Heal);
  pending_ += spec.heal ? 2 : 1;
}

void FaultPlan::heal_all(Time now) {
  healed_ = std::min(healed_, now);
  for (auto at = faults_.begin(); at != faults_.end();) {
    const Planned& planned = at->second;
    if (planned.active && holds_work_back(planned.fault.kind)) {
      if (planned.until != kTimeMax) healed_ = std::max(healed_, planned.until);
      ++at;
      continue;
    }
    pending_ -= (planned.active ? 0U : 1U) + (planned.until == kTimeMax ? 0U : 1U);
    if (planned.active) heal(planned.fault, now);
    at = faults_.erase(at);
  }
}

FaultGroup* FaultPlan::group(const Fault& fault) const {
  return groups_[static_cast<std::size_t>(fault_kind(fault.kind).of)];
}

void FaultPlan::begin(Planned& planned, Time now) {
  Fault& fault = planned.fault;
  if (planned.targets_leader) {
    const auto leader = control_.leading_master();
    if (leader) fault.victims = {*leader};
  }
  ++begun_;
  if (listener_) listener_(fault, true);
  if (fault_kind(fault.kind).heals != FaultKind::Heals::AtOnce) {
    ++active_;
    planned.active = true;
    if (planned.until != kTimeMax) healed_ = std::max(healed_, planned.until);
    std::vector<Place> places;
    for (const std::uint32_t victim : fault.victims) {
      places.push_back(control_.seat(fault.role, victim).place);
    }
    troubles_.begin(fault.number, fault.kind, std::move(places), fault.size, planned.until);
  }
  if (FaultGroup* const does = group(fault)) does->begin(fault, now);
}

void FaultPlan::due(std::uint64_t what, std::uint32_t mark, Time now) {
  const auto found = faults_.find(static_cast<std::uint32_t>(what));
  if (found == faults_.end()) return;  // heal_all() has already removed the fault.
  --pending_;
  Planned& planned = found->second;
  if (mark == Begin) begin(planned, now);
  if (mark == Heal) heal(planned.fault, now);
  if (mark == Heal || !planned.active) faults_.erase(found);
}

void FaultPlan::heal(const Fault& fault, Time now) {
  if (listener_) listener_(fault, false);
  --active_;
  troubles_.end(fault.number);
  if (FaultGroup* const does = group(fault)) does->heal(fault, now);
}

}  // namespace meseta
