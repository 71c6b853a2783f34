#include "services/reconcile/reconciler.hpp"

#include <algorithm>
#include <utility>

#include "engine/base/check.hpp"
#include "engine/base/probe.hpp"
#include "services/history/version_history.hpp"
#include "services/reconcile/finished_instances.hpp"
#include "services/reconcile/health_watch.hpp"
#include "services/reconcile/image_checks.hpp"
#include "services/reconcile/instance_slots.hpp"
#include "services/reconcile/prefetch.hpp"
#include "services/reconcile/replicas.hpp"
#include "services/reconcile/run_slots.hpp"

namespace meseta::services {

namespace {

// Stops an instance, and returns when the function must be called again. A healthy instance is
// first taken out of the listings, and then runs for `update.drain`. That time starts in a later
// step, once the listings without the instance are in use.
Time drain_and_stop(Instance& instance, const Terms& terms, Publication publication, Time now) {
  CHECK(instance.live());
  if (!instance.healthy) {
    instance.stop();
    return kTimeMax;
  }
  if (!std::exchange(instance.draining, true)) return now;
  const bool unlisted = publication == Publication::Current ||
                        (publication == Publication::Failed && terms.instances == 0);
  if (instance.kill_at == kTimeMax && unlisted) instance.kill_at = now + terms.update.drain;
  if (now >= instance.kill_at) instance.stop();
  return instance.kill_at;
}

Time retain(Instance& instance) {
  instance.draining = false;
  instance.kill_at = kTimeMax;
  return kTimeMax;
}

Time apply_assignment(Service& service, const Assignment& assignment, DisruptionBudget& budget,
                      const ReconcileInputs& around) {
  Instance& instance = *assignment.instance;
  const Intent intent = assignment.intent;
  const Time now = around.now;
  instance.interrupted = intent == Intent::Interrupt;
  if (intent == Intent::Cancel) instance.stop();
  if (intent == Intent::Cancel || intent == Intent::Interrupt) return kTimeMax;
  CHECK(instance.live() || intent == Intent::Keep);
  const bool is_blocked = intent != Intent::Remove && budget.violates_at_least(instance);
  instance.stop_blocked = is_blocked && assignment.shows_block;
  if (intent == Intent::Keep || is_blocked) return retain(instance);
  if (intent == Intent::Leave || intent == Intent::Remove) {
    budget.spend_surplus(instance);
    return drain_and_stop(instance, service.terms, around.publication, now);
  }
  if (budget.is_used_up_for(instance)) {
    PROBE("updates: an instance waits for the budget");
    if (instance.healthy) return retain(instance);
    if (instance.proven && intent == Intent::Replace && !try_health_stop(service, now))
      return next_health_stop(service, now);
  }
  if (assignment.successor != nullptr &&
      awaits_images(service, instance, *assignment.successor, now)) {
    budget.reserve(instance);
    return kTimeMax;
  }
  PROBE("updates: an instance is replaced");
  budget.spend(instance);
  if (service.terms.everywhere) service.progress.vacancies[instance.agent].updated = true;
  return drain_and_stop(instance, service.terms, around.publication, now);
}

Time apply_assignments(Service& service, Assignments all, const ReconcileInputs& around) {
  Time next = kTimeMax;
  for (const Assignment& one : all.list)
    next = std::min(next, apply_assignment(service, one, all.budget, around));
  return next;
}

// Limits the number of lost instances that the service remembers. A remembered instance can be used
// again when its agent reregisters. A forgotten instance is killed when its agent reregisters.
void forget_lost(Service& service) {
  // Keep all lost instances of a service with bindings, because each may still write to its folder.
  if (service.has_bindings() && !service.removed) return;
  const auto is_lost = [](const Instance& one) { return one.is_lost(); };
  // The limit for a service with `instances: all`, where `instances` cannot be the limit because it
  // falls with each lost agent.
  constexpr std::ptrdiff_t kAgentsMax = 1'000;
  const bool follows_agents = service.terms.everywhere && !service.removed;
  auto surplus = std::count_if(service.instances.begin(), service.instances.end(), is_lost) -
                 (follows_agents ? kAgentsMax : std::ptrdiff_t{service.terms.instances});
  std::erase_if(service.instances,
                [&](const Instance& one) { return is_lost(one) && surplus-- > 0; });
}

// Completes an update, so that the target version becomes the stable version.
void finish_update(Service& service) {
  if (launched_version(service) != &service.target || service.canaries() > 0) return;
  CHECK(!service.adopted && service.stage != Service::Stage::Waiting);
  service.stage = Service::Stage::Done;
  service.instances_before.reset();
  // An update that is complete only because the service was taken down, or because its agents are
  // unreachable, does not prove that the version works.
  const bool lacks_agents = service.terms.everywhere && service.terms.instances == 0 &&
                            service.stable &&
                            service.stable->task.constraints == service.target.task.constraints;
  if (lacks_agents || (service.removed && service.has_data())) return;
  if (!service.removed) note_outcome(service, PastVersion::Outcome::Good);
  if (service.undone == 0) service.failure.clear();
  // A restart with the same task and image must not overwrite `previous`, which is the version that
  // a rollback returns to.
  const bool is_restart = service.stable && service.stable->task == service.target.task &&
                          service.stable->image.digest == service.target.image.digest;
  if (service.stable && !is_restart) service.previous = std::move(service.stable);
  service.stable = service.target;
}

void finish_if_complete(Service& service) {
  if (!is_complete(service)) return;
  for (Instance& instance : service.instances) {
    if (instance.is_lost() && service.terms.instances > 0) instance.replaced = true;
  }
  finish_update(service);
}

// For a service with `instances: all`, sets the number of instances to the number of agents.
// Returns true if the service had no agents before this step, and has some now.
bool count_agents(Service& service, std::span<const AgentId> agents) {
  if (!service.terms.everywhere) return false;
  const bool gets_agents = service.terms.instances == 0 && !agents.empty();
  if (gets_agents && service.stage == Service::Stage::Done && service.stable &&
      service.stable->number != service.target.number) {
    // The update had ended only because there were no agents, so resume it.
    service.stage = Service::Stage::Rolling;
  }
  service.terms.instances = static_cast<std::uint32_t>(agents.size());
  return gets_agents;
}

}  // namespace

Time reconcile(Service& service, const ReconcileInputs& around) {
  // A job has no update, and its stage follows from the results of its runs.
  if (service.terms.job) return apply_assignments(service, assign_runs(service), around);
  const Time now = around.now;
  // Read this once, because a failed health check below can roll the target version back.
  const bool has_slots = service.has_slots();
  const bool gets_agents = count_agents(service, around.agents);
  forget_lost(service);
  prune_finished(service, around.agents);
  Time next = watch_health(service, now);
  next = std::min(next, update_has_started(service, now));
  if (has_slots) next = std::min(next, update_vacancies(service, around.agents, now));
  Assignments all = has_slots ? assign_slots(service, around.agents, around.in_use)
                              : assign_replicas(service, around.may_move);
  next = std::min(next, apply_assignments(service, std::move(all), around));
  finish_if_complete(service);
  if (!has_slots) return std::min(next, choose_version(service, now));
  if (service.stage == Service::Stage::Rolling &&
      is_complete_except_skipped(service, around.agents))
    finish_update(service);
  // With a canary, the stable version's constraints choose the agents, so request another step to
  // compute the agents again.
  return gets_agents && service.canaries() > 0 ? now : next;
}

Time stop_all(Service& service, Publication publication, Time now) {
  Time next = kTimeMax;
  for (Instance& one : service.instances) {
    if (one.live()) next = std::min(next, drain_and_stop(one, service.terms, publication, now));
  }
  return next;
}

}  // namespace meseta::services
