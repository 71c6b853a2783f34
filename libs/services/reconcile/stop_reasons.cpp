#include "services/reconcile/stop_reasons.hpp"

#include <algorithm>

namespace meseta::services {

namespace {

// Returns the wall-clock time at which the instance should leave its agent for maintenance, or
// kTimeMax. An instance with `order: stop_first` never leaves, because it would be down needlessly
// if no other agent has free capacity.
Time maintenance_move_time(const Service& service, const Instance& instance,
                           const AgentRoster& agents) {
  const Time start = service.stops_first() ? kTimeMax : agents.maintenance_of(instance.agent);
  return start == kTimeMax ? kTimeMax : start - AgentRoster::kMaintenanceLead;
}

Time drain_deadline(const InverseOffer& drain, const StopFacts& facts) {
  return facts.enforces_drains && !drain.forced() ? drain.unavailability.start : kTimeMax;
}

// Returns true if the instance must stop because its volume is being copied. A job's instance is
// never stopped for that, because the copy waits until the run has ended.
bool is_stopped_for_copy(const Service& service, const Instance& instance) {
  return !service.terms.job && std::ranges::any_of(service.transfers, [&](const DataTransfer& one) {
    return one.index == instance.index && one.phase == DataTransfer::Phase::Copying &&
           one.stops_instance();
  });
}

// Returns the first reason that applies to the instance.
StopRequest stop_request_of(const Service& service, const Instance& instance,
                            const StopFacts& facts) {
  if (const InverseOffer* const drain = facts.agents.drain_of(instance.agent)) {
    // If the service has `at_least` and its instance cannot be replaced elsewhere, a forced drain
    // is overdue at once. An operator forces a drain only after `at_least` has blocked it.
    const bool has_waited = drain->forced() && service.terms.at_least > 0 &&
                            (service.has_slots() || !service.obstacle.empty());
    return {.reason = StopReason::Drain,
            .forced = drain->forced(),
            .overdue = has_waited || drain_deadline(*drain, facts) <= facts.wall};
  }
  if (is_stopped_for_copy(service, instance)) return {.reason = StopReason::Transfer};
  if (facts.stale.contains(instance.task)) return {.reason = StopReason::Stale};
  if (maintenance_move_time(service, instance, facts.agents) <= facts.wall)
    return {.reason = StopReason::Maintenance};
  return {};
}

}  // namespace

Time update_stop_requests(Service& service, const StopFacts& facts) {
  Time next = kTimeMax;
  for (Instance& instance : service.instances) {
    instance.stop_request = stop_request_of(service, instance, facts);
    const InverseOffer* const drain = facts.agents.drain_of(instance.agent);
    const Time change = drain != nullptr ? drain_deadline(*drain, facts)
                                         : maintenance_move_time(service, instance, facts.agents);
    if (change > facts.wall) next = std::min(next, change);
  }
  return next;
}

}  // namespace meseta::services
