#include "services/reconcile/replicas.hpp"

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>

#include "engine/base/lookup.hpp"
#include "services/offers/name_hash.hpp"
#include "services/reconcile/finished_instances.hpp"
#include "services/rollout.hpp"

namespace meseta::services {

namespace {

// Returns the instances sorted so that the instance which should be kept longest comes first.
std::vector<Instance*> sorted_for_keeping(const Service& service,
                                          const std::vector<Instance*>& live) {
  // A sort key has four parts: a score of the instance's flaws, its position among the instances in
  // its place, its position among the instances on its host, and its index in `live`.
  std::vector<std::array<std::uint32_t, 4>> keys;
  keys.reserve(live.size());
  for (const Instance* const one : live) {
    auto flaws = static_cast<std::uint32_t>(one->stop_request.reason) +
                 (is_acceptable(service, *one) ? 0U : 256U);
    for (const bool flaw : {!one->healthy, !one->proven, one->draining})
      flaws = 2 * flaws + (flaw ? 1 : 0);
    keys.push_back({flaws, 0, 0, static_cast<std::uint32_t>(keys.size())});
  }
  const auto is_before = [](const auto& a, const auto& b) {
    return std::pair(std::uint64_t{a[0]} << 32U | a[1], std::uint64_t{a[2]} << 32U | a[3]) <
           std::pair(std::uint64_t{b[0]} << 32U | b[1], std::uint64_t{b[2]} << 32U | b[3]);
  };
  std::sort(keys.begin(), keys.end(), is_before);
  // Among instances with equal flaws, the nth instance of every place comes before the (n+1)th
  // instance of any place. This keeps the remaining instances spread out.
  Lookup<std::string_view, std::uint32_t, NameHash> in_place;
  Lookup<std::string_view, std::uint32_t, NameHash> on_host;
  for (auto& [flaws, nth_in_place, nth_on_host, position] : keys) {
    const Instance& one = *live[position];
    nth_in_place = one.place.empty() ? 0 : in_place[one.place]++;
    nth_on_host = on_host[one.hostname]++;
  }
  std::sort(keys.begin(), keys.end(), is_before);
  std::vector<Instance*> ordered;
  ordered.reserve(keys.size());
  for (const auto& key : keys) ordered.push_back(live[key.back()]);
  return ordered;
}

// Returns true if the instance must stop without waiting for a replacement. In a drain, it waits as
// long as a replacement can still be expected to start.
bool must_stop_now(const Service& service, const StopRequest& departure) {
  if (departure.reason != StopReason::Drain) return departure.is_urgent();
  return !service.obstacle.empty() || service.stops_first() || departure.overdue;
}

// Returns one flag for each item of `live`, which is true if the instance is kept even if
// `unavailable` would allow stopping it.
std::vector<bool> wanted_among(const Service& service, const std::vector<Instance*>& live,
                               bool may_move) {
  std::array<std::int64_t, 2> left{service.terms.instances - finished_count(service),
                                   service.canaries()};
  std::vector<bool> wanted;
  std::uint32_t spare = may_move ? service.terms.update.at_once : 0;
  for (const Instance* const one : live) {
    wanted.push_back(is_acceptable(service, *one) && !must_stop_now(service, one->stop_request) &&
                     left[is_canary(service, *one) ? 1 : 0]-- > 0);
    // A new leader reports a drain only after the agent has reregistered. So while an instance is
    // unconfirmed, an extra instance that may be its replacement is kept too.
    if (wanted.back() && !one->confirmed && spare > 0) {
      --spare;
      ++left[is_canary(service, *one) ? 1 : 0];
    }
  }
  return wanted;
}

}  // namespace

Assignments assign_replicas(Service& service, bool may_move) {
  std::vector<Instance*> live;
  for (Instance& instance : service.instances) {
    if (instance.live()) live.push_back(&instance);
  }
  // If all instances stay, their order does not matter.
  std::vector<bool> wanted = wanted_among(service, live, false);
  if (std::find(wanted.begin(), wanted.end(), false) != wanted.end()) {
    live = sorted_for_keeping(service, live);
    wanted = wanted_among(service, live, may_move);
  }
  const bool leaves_gap = service.stops_first() && service.terms.instances > 0;
  Assignments all{.list = {}, .budget = DisruptionBudget::of_replicas(service)};
  all.list.reserve(live.size());
  for (std::size_t rank = live.size(); rank-- > 0;) {
    Assignment& one = all.list.emplace_back();
    one.instance = live[rank];
    one.shows_block = one.instance->stop_request.reason == StopReason::Drain;
    if (wanted[rank]) continue;
    one.intent = is_acceptable(service, *one.instance) ? Intent::Retire : Intent::Replace;
    if (one.intent == Intent::Replace && leaves_gap) one.successor = launched_version(service);
  }
  return all;
}

std::int64_t missing_of(const Service& service, bool canary) {
  const auto is_kept = [&](const Instance& one) {
    return is_acceptable(service, one) && one.stop_request.reason == StopReason::None &&
           is_canary(service, one) == canary;
  };
  return std::int64_t{canary ? service.canaries()
                             : service.terms.instances - finished_count(service)} -
         std::count_if(service.instances.begin(), service.instances.end(), is_kept);
}

// If both versions lack instances, they alternate every kTurn, so that a version that fits on no
// agent does not block the other version.
Time choose_version(Service& service, Time now) {
  constexpr Duration kTurn = seconds(2);
  const bool lacks_stable = service.canaries() > 0 && missing_of(service, false) > 0;
  const bool lacks_both = lacks_stable && missing_of(service, true) > 0;
  const std::int64_t turn = now.ns / kTurn.ns;
  const bool repairs = lacks_both ? turn % 2 == 0 : lacks_stable;
  if (std::exchange(service.repairs_stable, repairs) != repairs) service.asked = false;
  return lacks_both ? Time{(turn + 1) * kTurn.ns} : kTimeMax;
}

}  // namespace meseta::services
