#include "services/reconcile/disruption_budget.hpp"

#include <algorithm>

#include "engine/base/check.hpp"
#include "services/reconcile/finished_instances.hpp"
#include "services/reconcile/instance_slots.hpp"

namespace meseta::services {

namespace {

// The time that is allowed between the end of a backoff and the next launch.
constexpr Duration kOfferWait = seconds(5);

}  // namespace

DisruptionBudget::DisruptionBudget(const Service& service, bool has_slots)
    : service_(service),
      has_slots_(has_slots),
      reliable_(std::ranges::count_if(service.instances, &Instance::is_reliable)) {}

// A new replica starts before an old replica stops. So `at_once` allows slots to be down only with
// `order: stop_first`.
DisruptionBudget DisruptionBudget::of_replicas(const Service& service) {
  const UpdateTerms& update = service.terms.update;
  DisruptionBudget budget(service, false);
  budget.down_ = std::int64_t{service.terms.instances} - budget.reliable_ - finished_count(service);
  budget.down_max_ = std::max(update.unavailable, service.stops_first() ? update.at_once : 0);
  return budget;
}

DisruptionBudget DisruptionBudget::of_slots(const Service& service, std::int64_t down) {
  const UpdateTerms& update = service.terms.update;
  DisruptionBudget budget(service, true);
  budget.down_ = down;
  budget.down_max_ = std::max(update.unavailable, update.at_once);
  return budget;
}

// `at_least` is normally capped at the number of instances. With `instances: all` it is not,
// because a drain lowers that number.
bool DisruptionBudget::violates_at_least(const Instance& instance) const {
  if (!instance.healthy || instance.stop_request.forced) return false;
  const Terms& terms = service_.terms;
  const std::int64_t least =
      terms.everywhere && !service_.removed
          ? terms.at_least
          : std::min(terms.at_least, terms.instances - finished_count(service_));
  return reliable_ - (instance.is_reliable() ? 1 : 0) < least;
}

bool DisruptionBudget::is_used_up_for(const Instance& instance) const {
  return down_without(instance) >= down_max_ && !instance.stop_request.overdue;
}

void DisruptionBudget::spend(const Instance& instance) {
  down_ = down_without(instance) + 1;
  spend_surplus(instance);
}

void DisruptionBudget::spend_surplus(const Instance& instance) {
  reliable_ -= instance.is_reliable() ? 1 : 0;
  CHECK(reliable_ >= 0);
}

// If the agent of a slot cannot pull the image, its instance keeps serving and reserves no budget,
// so that the other slots can be updated.
void DisruptionBudget::reserve(const Instance& instance) {
  if (!has_slots_) return spend(instance);
  if (!fails_launches(service_, instance.agent)) down_ = down_without(instance) + 1;
}

std::int64_t DisruptionBudget::down_without(const Instance& instance) const {
  const bool is_down =
      !instance.is_reliable() && !(has_slots_ && is_skipped(service_, instance.agent));
  return down_ - (is_down ? 1 : 0);
}

bool try_health_stop(Service& service, Time now) {
  const auto is_under_way = [](const Instance& one) {
    return one.is_stopping() || (one.live() && !one.proven);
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

Time next_health_stop(const Service& service, Time now) {
  const Time launched = service.backoff.until() + kOfferWait;
  return std::min(service.progress.next_health_kill, now < launched ? launched : kTimeMax);
}

}  // namespace meseta::services
