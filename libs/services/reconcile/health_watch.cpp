#include "services/reconcile/health_watch.hpp"

#include <algorithm>
#include <utility>

#include "engine/base/number_text.hpp"
#include "services/network/port_check.hpp"
#include "services/reconcile/disruption_budget.hpp"
#include "services/reconcile/image_checks.hpp"
#include "services/reconcile/suspicion.hpp"
#include "services/rollout.hpp"

namespace meseta::services {

namespace {

bool has_failed_its_checks(const Service& service, const Instance& instance) {
  if (instance.failed_checks == 0) return false;
  const Version* const version = service.version(instance.version);
  // If the version is unknown, its limit on failed checks is unknown too, so the scheduler never
  // kills the instance for failed checks.
  return version != nullptr && version->task.health.kind != CheckKind::None &&
         instance.failed_checks >= version->task.health.failures_max;
}

void stop_unhealthy(Service& service, Instance& instance, Time now) {
  if (has_failed_its_checks(service, instance)) {
    // The failure is recorded when the instance has ended, because only that update says how the
    // check failed.
    instance.unhealthy = true;
    return instance.stop();
  }
  std::string why = "not healthy within " + print_duration(service.terms.update.timeout.ns);
  if (const std::string advice = port_advice(service, instance); !advice.empty())
    why += ": " + advice;
  const bool has_started = instance.is_running();
  instance.stop();
  if (!has_started) return note_failed_launch(service, instance, std::move(why), now);
  note_failed_program(service, instance, now);
  note_failure(service, instance.version, std::move(why), now);
}

}  // namespace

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
    if (instance.is_running() && !instance.healthy && is_checked_by_image(service, instance)) {
      next = std::min(next, watch_image_check(service, instance, now));
      continue;
    }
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
    if (instance->proven && !(std::exchange(has_turn, false) && try_health_stop(service, now))) {
      next = std::min(next, next_health_stop(service, now));
      continue;
    }
    if (instance->is_starting()) next = now;
    stop_unhealthy(service, *instance, now);
  }
  return next;
}

}  // namespace meseta::services
