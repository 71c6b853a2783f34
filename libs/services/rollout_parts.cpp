#include "services/rollout_parts.hpp"

#include <algorithm>
#include <utility>

#include "engine/base/number_text.hpp"
#include "services/port_check.hpp"
#include "services/suspicion.hpp"
#include "services/version_history.hpp"

namespace meseta::services {

namespace {

constexpr Duration kOfferWait = seconds(5);  // From the end of a backoff to the next launch.

bool has_failed_its_checks(const Service& service, const Instance& instance) {
  if (instance.failed_checks == 0) return false;
  const Version* const version = service.version(instance.version);
  // The agent kills an instance of an unknown version, or nobody does.
  return version != nullptr && version->task.health.kind != CheckKind::None &&
         instance.failed_checks >= version->task.health.failures_max;
}

void give_up_on(Service& service, Instance& instance, Time now) {
  if (has_failed_its_checks(service, instance)) {
    instance.unhealthy = true;  // Only its end says how the check has failed.
    return instance.stop();
  }
  std::string why = "not healthy within " + print_duration(service.terms.update.timeout.ns);
  if (const std::string advice = port_advice(service, instance); !advice.empty())
    why += ": " + advice;
  const bool has_started = instance.phase == Instance::Phase::Running;
  instance.stop();
  if (!has_started) return note_failed_launch(service, instance, std::move(why), now);
  note_failed_program(service, instance, now);
  note_failure(service, instance.version, std::move(why), now);
}

}  // namespace

bool take_health_turn(Service& service, Time now) {
  const auto is_under_way = [](const Instance& one) {
    return one.phase == Instance::Phase::Stopping || (one.live() && !one.proven);
  };
  const auto live = std::count_if(service.instances.begin(), service.instances.end(),
                                  [](const Instance& one) { return one.live(); });
  Time& latest = service.progress.next_health_kill;
  if (now < latest &&
      (now < service.backoff.until() + kOfferWait || live < service.terms.instances ||
       std::any_of(service.instances.begin(), service.instances.end(), is_under_way))) {
    return false;
  }
  latest = now + service.terms.update.timeout;
  return true;
}

Time next_health_turn(const Service& service, Time now) {
  const Time launched = service.backoff.until() + kOfferWait;
  return std::min(service.progress.next_health_kill, now < launched ? launched : kTimeMax);
}

std::int64_t at_least_for(const Service& service, const Instance& instance) {
  return instance.forced ? 0 : std::min(service.terms.at_least, service.terms.instances);
}

Time watch_health(Service& service, Time now) {
  const UpdateTerms& update = service.terms.update;
  Time next = kTimeMax;
  std::vector<Instance*> hopeless;
  for (Instance& instance : service.instances) {
    if (!instance.live()) continue;
    if (has_failed_its_checks(service, instance)) {
      hopeless.push_back(&instance);
      continue;
    }
    if (instance.healthy && instance.proven) continue;
    if (!instance.unchanged) instance.unchanged = now;
    const Time due = *instance.unchanged + (instance.healthy ? update.healthy_for : update.timeout);
    if (now < due) {
      next = std::min(next, due);
    } else if (instance.healthy) {
      instance.proven = instance.failed_checks == 0;
    } else {
      hopeless.push_back(&instance);
    }
  }
  bool has_turn = true;
  for (Instance* const instance : hopeless) {
    if (instance->proven && !(std::exchange(has_turn, false) && take_health_turn(service, now))) {
      next = std::min(next, next_health_turn(service, now));
      continue;
    }
    if (instance->phase == Instance::Phase::Launched) next = now;
    give_up_on(service, *instance, now);
  }
  return next;
}

// The drain begins in a later step, when the listings without the instance are in use.
Time dismiss(Instance& instance, const Terms& terms, Publication publication, Time now) {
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

void retain(Instance& instance) {
  instance.draining = false;
  instance.kill_at = kTimeMax;
}

void forget_lost(Service& service) {
  if (service.has_bindings() && !service.removed) return;  // Each may still write to its folder.
  const auto is_lost = [](const Instance& one) { return one.phase == Instance::Phase::Lost; };
  constexpr std::ptrdiff_t kAgentsMax = 1'000;  // There `instances` falls with each that is lost.
  const bool follows_agents = service.terms.everywhere && !service.removed;
  auto surplus = std::count_if(service.instances.begin(), service.instances.end(), is_lost) -
                 (follows_agents ? kAgentsMax : std::ptrdiff_t{service.terms.instances});
  std::erase_if(service.instances,
                [&](const Instance& one) { return is_lost(one) && surplus-- > 0; });
}

void finish_if_complete(Service& service) {
  if (!is_complete(service)) return;
  for (Instance& instance : service.instances) {
    if (instance.phase == Instance::Phase::Lost && service.terms.instances > 0)
      instance.replaced = true;
  }
  finish_update(service);
}

void finish_update(Service& service) {
  if (launched_version(service) != &service.target || service.canaries() > 0) return;
  service.stage = Service::Stage::Done;
  service.instances_before.reset();
  // No version is proven by a `down`, or because its agents are away.
  const bool lacks_agents = service.terms.everywhere && service.terms.instances == 0 &&
                            service.stable &&
                            service.stable->task.constraints == service.target.task.constraints;
  if (lacks_agents || (service.removed && service.has_data())) return;
  if (!service.removed) note_outcome(service, PastVersion::Outcome::Good);
  if (service.undone == 0) service.failure.clear();
  // A restart with the same image must not take the place of the version that a rollback returns
  // to.
  const bool is_restart = service.stable && service.stable->task == service.target.task &&
                          service.stable->image.digest == service.target.image.digest;
  if (service.stable && !is_restart) service.previous = std::move(service.stable);
  service.stable = service.target;
}

}  // namespace meseta::services
