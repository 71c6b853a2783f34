#include "services/rollout.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <tuple>
#include <utility>

#include "services/prefetch.hpp"
#include "services/rollout_parts.hpp"
#include "services/version_history.hpp"

namespace meseta::services {

namespace {

bool keeps_stable(const Service& service) {
  return service.stable &&
         (service.stage == Service::Stage::Waiting || service.stage == Service::Stage::Stopped);
}

// The live instances, the one to keep longest first.
std::vector<Instance*> by_worth(Service& service) {
  std::vector<Instance*> live;
  for (Instance& instance : service.instances) {
    if (instance.live()) live.push_back(&instance);
  }
  const auto worth = [&](const Instance* one) {
    return std::tuple(!is_acceptable(service, *one), one->move, !one->healthy, !one->proven,
                      one->draining);
  };
  std::stable_sort(live.begin(), live.end(),
                   [&](const Instance* a, const Instance* b) { return worth(a) < worth(b); });
  // Among equals, the nth instance of each place comes before the next one of any place.
  std::map<std::string_view, std::uint32_t> in_place;
  std::map<std::string_view, std::uint32_t> on_host;
  std::vector<std::tuple<decltype(worth(nullptr)), std::uint32_t, std::uint32_t, std::size_t>> keys;
  keys.reserve(live.size());
  for (const Instance* const one : live) {
    const std::uint32_t in_same_place = one->place.empty() ? 0 : in_place[one->place]++;
    keys.emplace_back(worth(one), in_same_place, on_host[one->hostname]++, keys.size());
  }
  std::sort(keys.begin(), keys.end());
  std::vector<Instance*> ordered;
  ordered.reserve(keys.size());
  for (const auto& key : keys) ordered.push_back(live[std::get<3>(key)]);
  return ordered;
}

bool is_canary(const Service& service, const Instance& instance) {
  return instance.version == service.target.number && service.canaries() > 0;
}

// Of the canary, or of the other instances.
std::int64_t missing_of(const Service& service, bool canary) {
  const auto stays = [&](const Instance& one) {
    return is_acceptable(service, one) && one.move == Instance::Move::None &&
           is_canary(service, one) == canary;
  };
  return std::int64_t{canary ? service.canaries() : service.terms.instances} -
         std::count_if(service.instances.begin(), service.instances.end(), stays);
}

// If both versions lack instances they take turns, so that one without room does not stop the
// other.
Time choose_version(Service& service, Time now) {
  constexpr Duration kTurn = seconds(2);
  const bool lacks_stable = service.canaries() > 0 && missing_of(service, false) > 0;
  const bool lacks_both = lacks_stable && missing_of(service, true) > 0;
  const std::int64_t turn = now.ns / kTurn.ns;
  const bool repairs = lacks_both ? turn % 2 == 0 : lacks_stable;
  if (std::exchange(service.repairs, repairs) != repairs) service.asked = false;
  return lacks_both ? Time{(turn + 1) * kTurn.ns} : kTimeMax;
}

// It does not wait for a replacement.
bool must_go(const Service& service, const Instance& one) {
  return one.move == Instance::Move::Stale ||
         (one.move == Instance::Move::Drain &&
          (!service.obstacle.empty() || service.stops_first() || one.overdue));
}

// For each of `live`: whether it stays, even if `unavailable` would let it go.
std::vector<bool> wanted_among(const Service& service, const std::vector<Instance*>& live,
                               bool may_move) {
  std::array<std::int64_t, 2> left{service.terms.instances, service.canaries()};
  std::vector<bool> wanted;
  std::uint32_t spare = may_move ? service.terms.update.at_once : 0;
  for (const Instance* const one : live) {
    wanted.push_back(is_acceptable(service, *one) && !must_go(service, *one) &&
                     left[is_canary(service, *one) ? 1 : 0]-- > 0);
    // A new master tells of a drain only when the agent is back. Until then a replacement stays.
    if (wanted.back() && !one->confirmed && spare > 0) {
      --spare;
      ++left[is_canary(service, *one) ? 1 : 0];
    }
  }
  return wanted;
}

// The choice is made again in each step.
Time retire(Service& service, Publication publication, Time now, bool may_move) {
  const Terms& terms = service.terms;
  const std::vector<Instance*> live = by_worth(service);
  const std::vector<bool> wanted = wanted_among(service, live, may_move);
  const std::int64_t least =
      std::int64_t{terms.instances} -
      std::max(terms.update.unavailable, service.stops_first() ? terms.update.at_once : 0);
  std::int64_t reliable =
      std::count_if(live.begin(), live.end(), [](const auto* one) { return one->reliable(); });
  const Version* const successor = service.stops_first() ? launched_version(service) : nullptr;
  Time next = kTimeMax;
  for (std::size_t rank = live.size(); rank-- > 0;) {
    Instance& instance = *live[rank];
    const std::int64_t others = reliable - (instance.reliable() ? 1 : 0);
    const bool is_needed = others < least && !instance.overdue;
    const bool is_the_least = others < at_least_for(service, instance);
    instance.stays = instance.healthy && is_the_least && instance.move == Instance::Move::Drain;
    if (wanted[rank] || (instance.healthy && (is_needed || is_the_least))) {
      retain(instance);
    } else if (!instance.healthy && instance.proven && is_needed &&
               !is_acceptable(service, instance) && !take_health_turn(service, now)) {
      next = std::min(next, next_health_turn(service, now));
    } else {
      reliable = others;
      if (successor != nullptr && !is_acceptable(service, instance) && terms.instances > 0 &&
          awaits_images(service, instance, *successor, now))
        continue;
      next = std::min(next, dismiss(instance, terms, publication, now));
    }
  }
  return next;
}

}  // namespace

const Version* launched_version(const Service& service) {
  if (service.adopted) return nullptr;
  if (keeps_stable(service) || (service.repairs && service.canaries() > 0)) return &*service.stable;
  return service.stage == Service::Stage::Waiting ? nullptr : &service.target;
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
  const std::int64_t missing = missing_of(service, service.canaries() > 0 && !service.repairs);
  std::int64_t room = service.terms.instances + service.canaries() +
                      (service.stops_first() ? 0 : service.terms.update.at_once);
  for (const Instance& instance : service.instances) {
    if (instance.phase != Instance::Phase::Lost) --room;
  }
  return static_cast<std::uint32_t>(std::max<std::int64_t>(std::min(missing, room), 0));
}

bool is_complete(const Service& service) {
  if (!service.hindrance.empty()) return false;
  std::uint32_t good = 0;
  std::uint32_t canaries = 0;
  for (const Instance& instance : service.instances) {
    if (instance.phase == Instance::Phase::Lost) continue;
    if (!is_acceptable(service, instance) || !instance.reliable() || instance.draining)
      return false;
    if (instance.move >= Instance::Move::Stale || instance.stale_since != kTimeMax) return false;
    if (is_canary(service, instance)) ++canaries;
    ++good;
  }
  return canaries == service.canaries() &&
         good == service.terms.instances + (service.has_slots() ? 0 : canaries);
}

void note_failure(Service& service, std::uint32_t version, std::string why, Time now) {
  const Version* const launched = launched_version(service);
  if (!is_acceptable(service, {.version = version}) || launched == nullptr)
    return;  // It was to go.
  service.backoff.fail(service.terms, now);
  const bool updating = !service.stable || service.stable->number != service.target.number;
  // Otherwise the reason for which an update has failed would be lost.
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

// With `instances: all` the number is that of the agents, and can grow.
Result<void> check_updates_can_end(const Service& service) {
  const Terms& terms = service.terms;
  const std::string name = "'" + service.name + "'";
  if (service.stops_first() && !service.has_slots() && terms.update.canary > 0) {
    return refuse(name + " has a canary, which would run beside the old version; expected no " +
                  "update.canary, or no `order: stop_first`");
  }
  if (terms.at_least == 0 || terms.instances == 0 || terms.everywhere) return {};
  const bool stops_first = service.stops_first() || service.has_slots();
  if (terms.at_least + (stops_first ? 1 : 0) <= terms.instances) return {};
  return refuse(name + " cannot keep at_least " + std::to_string(terms.at_least) + " of " +
                std::to_string(terms.instances) + " instances" +
                (stops_first ? ", as an update stops one first" : "") +
                "; expected more instances, or a lower at_least");
}

void restore_count(Service& service) {
  if (service.removed) return;
  const std::uint32_t present = service.terms.instances;
  service.terms.instances = std::exchange(service.instances_before, std::nullopt).value_or(present);
  if (!check_updates_can_end(service)) service.terms.instances = present;  // `at_least` has risen.
}

Time advance_rollout(Service& service, Publication publication, Time now, bool may_move) {
  forget_lost(service);
  const Time watched = watch_health(service, now);
  const Time retired = retire(service, publication, now, may_move);
  finish_if_complete(service);
  return std::min({watched, retired, choose_version(service, now)});
}

}  // namespace meseta::services
