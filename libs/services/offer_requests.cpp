#include "services/offer_requests.hpp"

#include <algorithm>
#include <optional>
#include <set>
#include <utility>

#include "engine/demand/validation.hpp"
#include "engine/resources/text_form.hpp"
#include "services/offers/instance_shape.hpp"
#include "services/rollout.hpp"

namespace meseta::services {

namespace {

// Returns a demand for `count` instances of the service, or nothing if the service needs the offers
// of all agents instead.
std::optional<CountedShape> copies_for(const Service& service, std::size_t count) {
  const TaskSpec& task = launched_version(service)->task;
  const bool compares = !task.constraints.empty() || !task.spread.empty() ||
                        !task.container.data_owner.empty() || task.container.all_gpus ||
                        (!service.project.empty() && !task.volumes.empty());
  if (compares || count > OfferRequests::kCopiesMax) return {};
  return CountedShape{make_ref(shape_of(service.name, task, task.ports)),
                      static_cast<std::uint32_t>(count)};
}

std::vector<std::string> roles_of_need(const OfferRequests::Need& need) {
  return need.all_offer_roles.empty() ? std::vector{launched_version(*need.service)->task.role}
                                      : need.all_offer_roles;
}

// Removes the shapes with the lowest priorities until the demand is within the limits for a demand.
// Returns true if the demand exceeded the limits.
bool cut_to_limits(RoleDemand& demand) {
  if (validate_demand(demand)) return false;
  std::stable_sort(demand.shapes.begin(), demand.shapes.end(), [](const auto& a, const auto& b) {
    return a.shape->priority.value_or(0) > b.shape->priority.value_or(0);
  });
  while (!demand.shapes.empty() && !validate_demand(demand)) {
    demand.shapes.resize(demand.shapes.size() * 3 / 4);
  }
  return true;
}

}  // namespace

bool OfferRequests::ask(std::span<const Need> needs, bool used, Time now, Calls& calls) {
  std::map<std::string, RoleDemand> demands;
  std::set<std::string> comparing;
  next_ = kTimeMax;
  for (const Need& need : needs) {
    for (const std::string& role : need.all_offer_roles)
      demands[*comparing.insert(role).first].role = Text(role);
    if (!need.all_offer_roles.empty()) continue;
    const std::string& role = launched_version(*need.service)->task.role;
    RoleDemand& demand = demands[role];
    demand.role = Text(role);
    demand.placement = PreferredPlacement::Spread;
    auto copies =
        copies_for(*need.service, need.missing + need.service->instances.size() + need.avoided);
    if (copies && now < need.service->compares_from) {
      demand.shapes.push_back(*std::move(copies));
      next_ = std::min(next_, need.service->compares_from);
    } else {
      comparing.insert(role);
    }
  }
  // A role that needs nothing keeps its shapes with a count of 0, because a role without shapes is
  // offered all agents.
  for (const auto& [role, asked] : sent_) {
    const auto [idle, fresh] = demands.try_emplace(role, asked.demand);
    if (!fresh) continue;
    for (CountedShape& shape : idle->second.shapes) shape.count = 0;
  }
  return send(std::move(demands), comparing, used, calls) && !needs.empty();
}

bool OfferRequests::awaits(Time at, Time now) {
  if (now < at) next_ = std::min(next_, at);
  return now < at;
}

void OfferRequests::note_waits(std::span<const Need> needs, Time now) {
  if (std::exchange(interrupted_, false)) {
    for (const std::string& role : scanning_) scans_[role].until = now + kScanDuration;
  }
  std::map<std::string, Wait> before = std::exchange(waits_, {});
  std::set<std::string> curious;
  for (const Need& need : needs) {
    const Wait& last = before[need.service->name];
    Time since = need.missing == last.missing ? last.since : now;
    for (const std::string& role : roles_of_need(need)) {
      if (need.scan_needs > 0 || need.rescans) curious.insert(role);
      if (need.scan_needs > last.scan_needs) since = scans_[role].until = now + kScanDuration;
    }
    if (need.scan_needs > 0) since = std::max(since, last.since);
    waits_[need.service->name] = {need.missing, need.scan_needs, since};
  }
  for (auto& [role, scan] : scans_) {
    if (!curious.contains(role) && !scan.repeated) scan.until = std::min(scan.until, now);
  }
}

bool OfferRequests::should_scan(const std::string& role, bool asks, bool reviews, Time now) {
  OfferScan& scan = scans_[role];
  if (!scan.repeated || (asks && !scan.has_demand)) scan.pause_since = now;
  scan.has_demand = asks;
  scan.repeated = reviews;
  const Time due = std::max(scan.pause_since, scan.until) + (asks ? kScanPauseMax : kScanPauseMin);
  if (reviews && !awaits(due, now)) scan.until = now + kScanDuration;
  return awaits(scan.until, now);
}

bool OfferRequests::ask_with_preemption(std::span<const Text> roles, std::span<const Need> needs,
                                        bool used, Time now, Calls& calls) {
  std::map<std::string, RoleDemand> demands;
  for (const Text& role : roles) demands.try_emplace(role.str());
  for (const auto& [role, asked] : sent_) demands.try_emplace(role);
  std::set<std::string> comparing;
  std::set<std::string> overdue;
  std::set<std::string> reviewed;
  next_ = kTimeMax;
  note_waits(needs, now);
  for (const Need& need : needs) {
    const bool patient = need.missing > 0 && awaits(need.service->compares_from, now);
    for (const std::string& role : roles_of_need(need)) {
      demands.try_emplace(role);
      if (need.rescans) reviewed.insert(role);
      if (patient) comparing.insert(role);
    }
    const Time since = waits_[need.service->name].since;
    for (const ExactDemand& exact : need.demands) {
      CountedShape& copies = demands[exact.role].shapes.emplace_back(exact.copies);
      if (exact.preferred && awaits(since + exact.preferred_for, now))
        copies.shape = exact.preferred;
      if (!patient) overdue.insert(exact.role);
    }
  }
  scanning_.clear();
  // A role that needs nothing still sends a demand, with a count of 0. Otherwise the role could not
  // lend its guarantee while another role waits.
  const auto idle = make_ref(
      DemandShape{.name = Text("-"), .resources = parse_resources("cpus:1").value_or(Resources())});
  for (auto& [role, demand] : demands) {
    demand.role = Text(role);
    demand.placement = PreferredPlacement::Spread;
    const bool reviews = cut_to_limits(demand) || reviewed.contains(role);
    if (overdue.contains(role)) comparing.erase(role);
    if (should_scan(role, !demand.shapes.empty(), reviews, now)) scanning_.insert(role);
    if (demand.shapes.empty()) demand.shapes.push_back({idle, 0});
  }
  comparing.insert(scanning_.begin(), scanning_.end());
  return send(std::move(demands), comparing, used, calls) && !needs.empty();
}

bool OfferRequests::send(std::map<std::string, RoleDemand> demands,
                         const std::set<std::string>& comparing, bool used, Calls& calls) {
  bool revives = false;
  for (auto& [role, demand] : demands) {
    if (comparing.contains(role) || !validate_demand(demand)) demand.shapes.clear();
    const bool all_offers = demand.shapes.empty();
    const bool waits = !all_offers && demand.shapes.front().count > 0;
    const auto known = sent_.find(role);
    const bool already_sent =
        known == sent_.end() ? all_offers : known->second.current && known->second.demand == demand;
    // Answering offers changes the counts that the master keeps for a demand, so an unchanged
    // demand is sent again afterwards.
    if (already_sent && !(used && waits)) continue;
    sent_[role] = {demand};
    calls.request(std::move(demand));
    revives = revives || all_offers || waits;
  }
  return revives;
}

void OfferRequests::forget() {
  interrupted_ = true;
  for (auto& [role, asked] : sent_) asked.current = false;
}

}  // namespace meseta::services
