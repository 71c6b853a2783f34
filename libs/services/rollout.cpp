#include "services/rollout.hpp"

#include <algorithm>
#include <utility>

#include "services/history/version_history.hpp"
#include "services/reconcile/finished_instances.hpp"
#include "services/reconcile/reconciler.hpp"
#include "services/reconcile/replicas.hpp"

namespace meseta::services {

namespace {

bool keeps_stable(const Service& service) {
  return service.stable &&
         (service.stage == Service::Stage::Waiting || service.stage == Service::Stage::Stopped);
}

}  // namespace

const Version* launched_version(const Service& service) {
  if (service.adopted) return nullptr;
  if (keeps_stable(service) || (service.repairs_stable && service.canaries() > 0))
    return &*service.stable;
  return service.stage == Service::Stage::Waiting ? nullptr : &service.target;
}

bool is_canary(const Service& service, const Instance& instance) {
  return instance.version == service.target.number && service.canaries() > 0;
}

bool is_acceptable(const Service& service, const Instance& instance) {
  if (!instance.live()) return false;
  const Version* const launched = launched_version(service);
  if (launched == nullptr) return true;
  if (service.canaries() > 0) {
    return instance.version == service.target.number || instance.version == service.stable->number;
  }
  const bool on_trial = service.terms.update.canary > 0 && instance.version != service.promoted;
  return instance.version == launched->number ||
         (keeps_stable(service) && instance.proven && !on_trial);
}

std::uint32_t launchable(const Service& service) {
  if (launched_version(service) == nullptr) return 0;
  const std::int64_t missing =
      missing_of(service, service.canaries() > 0 && !service.repairs_stable);
  std::int64_t allowance = service.terms.instances + service.canaries() +
                           (service.stops_first() ? 0 : service.terms.update.at_once);
  for (const Instance& instance : service.instances) {
    if (!instance.is_lost()) --allowance;
  }
  return static_cast<std::uint32_t>(std::max<std::int64_t>(std::min(missing, allowance), 0));
}

bool is_complete(const Service& service) {
  if (!service.waits.empty()) return false;
  std::uint32_t good = finished_count(service);
  std::uint32_t canaries = 0;
  for (const Instance& instance : service.instances) {
    if (instance.is_lost()) continue;
    if (!is_acceptable(service, instance) || !instance.is_reliable() || instance.draining)
      return false;
    if (instance.stop_request.is_urgent() || instance.stale_since != kTimeMax) return false;
    if (is_canary(service, instance)) ++canaries;
    ++good;
  }
  return canaries == service.canaries() &&
         good == service.terms.instances + (service.has_slots() ? 0 : canaries);
}

void note_failure(Service& service, std::uint32_t version, std::string why, Time now) {
  const Version* const launched = launched_version(service);
  if (!is_acceptable(service, {.version = version}) || launched == nullptr)
    return;  // The instance was going to be replaced anyway.
  service.backoff.fail(service.terms, now);
  const bool updating = !service.stable || service.stable->number != service.target.number;
  // Only a failure of the target is recorded, and not after a rollback. Otherwise the reason why an
  // update failed would be overwritten.
  if (version == service.target.number && service.undone == 0) service.failure = std::move(why);
  if (service.stage != Service::Stage::Rolling || !updating || version != service.target.number)
    return;
  if (++service.failures < service.terms.update.failures_max) return;
  service.stage = Service::Stage::Stopped;
  note_outcome(service, PastVersion::Outcome::Failed);
  if (!service.stable) return;
  service.backoff = {};
  if (!service.terms.update.rolls_back) return;
  service.undone = std::exchange(service.target, *service.stable).number;
  restore_count(service);
  service.stage = Service::Stage::Rolling;
}

// `at_least` is not checked for a service with `instances: all`, because its number of instances is
// the number of agents, which can grow.
Result<void> check_updates_can_end(const Service& service) {
  const Terms& terms = service.terms;
  const std::string name = "'" + service.name + "'";
  if (service.stops_first() && !service.has_slots() && terms.update.canary > 0) {
    return refuse(name +
                  " has a canary, which would run alongside the old version; expected either "
                  "update.canary or `order: stop_first`, but not both");
  }
  if (terms.may_finish && terms.update.canary > 0) {
    return refuse(name +
                  " has a canary, which could finish before it is promoted; expected `restart: "
                  "always`, or a service without update.canary");
  }
  if (terms.at_least == 0 || terms.instances == 0 || terms.everywhere) return {};
  const bool stops_first = service.stops_first() || service.has_slots();
  if (terms.at_least + (stops_first ? 1 : 0) <= terms.instances) return {};
  return refuse(name + " cannot keep at_least " + std::to_string(terms.at_least) + " of " +
                std::to_string(terms.instances) + " instances" +
                (stops_first ? ", because an update stops one instance first" : "") +
                "; expected more instances, or a lower at_least");
}

void restore_count(Service& service) {
  if (service.removed) return;
  const std::uint32_t present = service.terms.instances;
  service.terms.instances = std::exchange(service.instances_before, std::nullopt).value_or(present);
  // Keep the current count if the earlier count is invalid, because `at_least` has been raised
  // since.
  if (!check_updates_can_end(service)) service.terms.instances = present;
}

Time advance_rollout(Service& service, Publication publication, Time now, bool may_move) {
  return reconcile(service, {.now = now, .publication = publication, .may_move = may_move});
}

}  // namespace meseta::services
