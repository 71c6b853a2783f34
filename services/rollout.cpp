#include "services/rollout.hpp"

#include <algorithm>
#include <map>
#include <tuple>
#include <utility>

#include "engine/base/number_text.hpp"

namespace meseta::services {

namespace {

bool keeps_stable(const Service& service) {
  return service.stable &&
         (service.stage == Service::Stage::Waiting || service.stage == Service::Stage::Stopped);
}

bool is_reliable(const Instance& instance) {
  return instance.phase == Instance::Phase::Running && instance.confirmed && instance.healthy &&
         instance.proven;
}

// Proves healthy instances, and gives up on those that stay unhealthy.
Time watch_health(Service& service, Time now) {
  Time next = kTimeMax;
  for (Instance& instance : service.instances) {
    if (!instance.live() || (instance.healthy && instance.proven)) continue;
    const UpdateTerms& update = service.terms.update;
    if (!instance.unchanged) instance.unchanged = now;
    const Time due = *instance.unchanged + (instance.healthy ? update.healthy_for : update.timeout);
    if (now < due) {
      next = std::min(next, due);
    } else if (instance.healthy) {
      instance.proven = true;
    } else {
      instance.stop();
      note_failure(service, instance.version,
                   "not healthy within " + print_duration(update.timeout.ns), now);
    }
  }
  return next;
}

// The live instances, the one to keep longest first.
std::vector<Instance*> by_worth(Service& service) {
  std::vector<Instance*> live;
  for (Instance& instance : service.instances) {
    if (instance.live()) live.push_back(&instance);
  }
  const auto worth = [&](const Instance* one) {
    return std::tuple(!is_acceptable(service, *one), !one->healthy, !one->proven, one->draining);
  };
  std::stable_sort(live.begin(), live.end(),
                   [&](const Instance* a, const Instance* b) { return worth(a) < worth(b); });
  // Among equals, the nth instance of each place comes before the next one of any place.
  std::map<std::string_view, std::uint32_t> in_place;
  std::map<std::string_view, std::uint32_t> on_host;
  std::vector<std::tuple<decltype(worth(nullptr)), std::uint32_t, std::uint32_t, std::size_t>> keys;
  keys.reserve(live.size());
  for (const Instance* const one : live) {
    const std::uint32_t crowd = one->place.empty() ? 0 : in_place[one->place]++;
    keys.emplace_back(worth(one), crowd, on_host[one->hostname]++, keys.size());
  }
  std::sort(keys.begin(), keys.end());
  std::vector<Instance*> ordered;
  ordered.reserve(keys.size());
  for (const auto& key : keys) ordered.push_back(live[std::get<3>(key)]);
  return ordered;
}

// The drain begins in a later step, when the listings without the instance are in use.
Time drain(Instance& instance, const Terms& terms, Publication publication, Time now) {
  if (!std::exchange(instance.draining, true)) return now;
  const bool unlisted = publication == Publication::Current ||
                        (publication == Publication::Failed && terms.instances == 0);
  if (instance.kill_at == kTimeMax && unlisted) instance.kill_at = now + terms.update.drain;
  if (now >= instance.kill_at) instance.stop();
  return instance.kill_at;
}

// The choice is made again in each step, so an instance that drains returns if it is needed.
Time retire(Service& service, Publication publication, Time now) {
  const Terms& terms = service.terms;
  const std::vector<Instance*> live = by_worth(service);
  const std::size_t least = terms.instances - std::min(terms.instances, terms.update.unavailable);
  auto reliable = static_cast<std::size_t>(
      std::count_if(live.begin(), live.end(), [](const auto* one) { return is_reliable(*one); }));
  Time next = kTimeMax;
  for (std::size_t rank = live.size(); rank-- > 0;) {
    Instance& instance = *live[rank];
    const bool wanted = rank < terms.instances && is_acceptable(service, instance);
    const std::size_t others = reliable - (is_reliable(instance) ? 1 : 0);
    if (wanted || (instance.healthy && others < least)) {
      instance.draining = false;
      instance.kill_at = kTimeMax;
    } else if (instance.healthy) {
      reliable = others;
      next = std::min(next, drain(instance, terms, publication, now));
    } else {
      instance.stop();
    }
  }
  return next;
}

// Remembered instances can be used again when their agent reregisters. Others are killed then.
void forget_lost(Service& service) {
  const auto is_lost = [](const Instance& one) { return one.phase == Instance::Phase::Lost; };
  auto surplus = std::count_if(service.instances.begin(), service.instances.end(), is_lost) -
                 std::ptrdiff_t{service.terms.instances};
  std::erase_if(service.instances,
                [&](const Instance& one) { return is_lost(one) && surplus-- > 0; });
}

void finish_if_complete(Service& service) {
  if (keeps_stable(service) || service.stage == Service::Stage::Waiting) return;
  if (!is_complete(service)) return;
  service.stage = Service::Stage::Done;
  if (service.undone == 0) service.failure.clear();
  // A restart with the same image must not take the place of the version that a rollback returns
  // to.
  const bool is_restart = service.stable && service.stable->task == service.target.task &&
                          service.stable->image.digest == service.target.image.digest;
  if (!is_restart) service.previous = std::move(service.stable);
  service.stable = service.target;
}

}  // namespace

const Version* launched_version(const Service& service) {
  if (keeps_stable(service)) return &*service.stable;
  return service.stage == Service::Stage::Waiting ? nullptr : &service.target;
}

bool is_acceptable(const Service& service, const Instance& instance) {
  if (!instance.live()) return false;
  const Version* const launched = launched_version(service);
  if (launched == nullptr) return true;
  return instance.version == launched->number || (keeps_stable(service) && instance.proven);
}

std::uint32_t launchable(const Service& service) {
  if (launched_version(service) == nullptr) return 0;
  std::int64_t missing = service.terms.instances;
  std::int64_t room = missing + service.terms.update.at_once;
  for (const Instance& instance : service.instances) {
    if (is_acceptable(service, instance)) --missing;
    if (instance.phase != Instance::Phase::Lost) --room;
  }
  return static_cast<std::uint32_t>(std::max<std::int64_t>(std::min(missing, room), 0));
}

bool is_complete(const Service& service) {
  std::uint32_t good = 0;
  for (const Instance& instance : service.instances) {
    if (instance.phase == Instance::Phase::Lost) continue;
    if (!is_acceptable(service, instance) || !is_reliable(instance)) return false;
    ++good;
  }
  return good == service.terms.instances;
}

void note_failure(Service& service, std::uint32_t version, std::string why, Time now) {
  const Version* const launched = launched_version(service);
  if (launched == nullptr || launched->number != version) return;  // It was to go anyway.
  service.backoff.fail(service.terms, now);
  const bool updating = !service.stable || service.stable->number != service.target.number;
  // Otherwise the reason for which an update has failed would be lost.
  if (version == service.target.number && service.undone == 0) service.failure = std::move(why);
  if (service.stage != Service::Stage::Rolling || !updating) return;
  if (++service.failures < service.terms.update.failures_max) return;
  service.stage = Service::Stage::Stopped;
  if (!service.stable) return;
  service.backoff = {};
  if (!service.terms.update.rolls_back) return;
  service.undone = std::exchange(service.target, *service.stable).number;
  service.stage = Service::Stage::Rolling;
}

Time advance_rollout(Service& service, Publication publication, Time now) {
  forget_lost(service);
  const Time watched = watch_health(service, now);
  const Time retired = retire(service, publication, now);
  finish_if_complete(service);
  return std::min(watched, retired);
}

}  // namespace meseta::services
