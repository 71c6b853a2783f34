#include "services/reconcile/replicas.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <tuple>
#include <utility>

#include "services/reconcile/finished_instances.hpp"
#include "services/rollout.hpp"

namespace meseta::services {

namespace {

// The live instances, the one to keep longest first.
std::vector<Instance*> by_worth(Service& service) {
  std::vector<Instance*> live;
  for (Instance& instance : service.instances) {
    if (instance.live()) live.push_back(&instance);
  }
  const auto worth = [&](const Instance* one) {
    return std::tuple(!is_acceptable(service, *one), one->departure.reason, !one->healthy,
                      !one->proven, one->draining);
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

// Returns true if the instance does not wait for a replacement. In a drain it waits while there is
// hope for one.
bool must_go(const Service& service, const Departure& departure) {
  if (departure.reason != StopReason::Drain) return departure.is_urgent();
  return !service.obstacle.empty() || service.stops_first() || departure.overdue;
}

// For each of `live`: whether it stays, even if `unavailable` would let it go.
std::vector<bool> wanted_among(const Service& service, const std::vector<Instance*>& live,
                               bool may_move) {
  std::array<std::int64_t, 2> left{service.terms.instances - finished_count(service),
                                   service.canaries()};
  std::vector<bool> wanted;
  std::uint32_t spare = may_move ? service.terms.update.at_once : 0;
  for (const Instance* const one : live) {
    wanted.push_back(is_acceptable(service, *one) && !must_go(service, one->departure) &&
                     left[is_canary(service, *one) ? 1 : 0]-- > 0);
    // A new master tells of a drain only when the agent is back. Until then a replacement stays.
    if (wanted.back() && !one->confirmed && spare > 0) {
      --spare;
      ++left[is_canary(service, *one) ? 1 : 0];
    }
  }
  return wanted;
}

}  // namespace

Assignments assign_replicas(Service& service, bool may_move) {
  const std::vector<Instance*> live = by_worth(service);
  const std::vector<bool> wanted = wanted_among(service, live, may_move);
  const bool leaves_gap = service.stops_first() && service.terms.instances > 0;
  Assignments all{.list = {}, .budget = DisruptionBudget::of_replicas(service)};
  all.list.reserve(live.size());
  for (std::size_t rank = live.size(); rank-- > 0;) {
    Assignment& one = all.list.emplace_back();
    one.instance = live[rank];
    one.shows_block = one.instance->departure.reason == StopReason::Drain;
    if (wanted[rank]) continue;
    one.intent = is_acceptable(service, *one.instance) ? Intent::Retire : Intent::Replace;
    if (one.intent == Intent::Replace && leaves_gap) one.successor = launched_version(service);
  }
  return all;
}

std::int64_t missing_of(const Service& service, bool canary) {
  const auto stays = [&](const Instance& one) {
    return is_acceptable(service, one) && one.departure.reason == StopReason::None &&
           is_canary(service, one) == canary;
  };
  return std::int64_t{canary ? service.canaries()
                             : service.terms.instances - finished_count(service)} -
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

}  // namespace meseta::services
