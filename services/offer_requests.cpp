#include "services/offer_requests.hpp"

#include <algorithm>
#include <optional>
#include <set>
#include <utility>

#include "engine/demand/validation.hpp"
#include "engine/resources/text_form.hpp"
#include "services/instance_launch.hpp"
#include "services/rollout.hpp"

namespace meseta::services {

namespace {

// No value if the service needs all offers.
std::optional<CountedShape> copies_for(const Service& service, std::size_t count) {
  const TaskSpec& task = launched_version(service)->task;
  const bool compares = !task.constraints.empty() || !task.spread.empty();
  if (compares || count > OfferRequests::kCopiesMax) return {};
  DemandShape shape{
      .name = Text(service.name), .resources = resources_of(task), .priority = task.priority};
  for (const Port& port : task.ports) {
    if (port.host == 0) {
      ++shape.ports;
    } else {
      shape.resources.add(Resource::of(KnownName::Ports, Ranges({{port.host, port.host}})));
    }
  }
  return CountedShape{make_ref(std::move(shape)), static_cast<std::uint32_t>(count)};
}

}  // namespace

bool OfferRequests::ask(std::span<const Need> needs, bool used, Time now, Calls& calls) {
  std::map<std::string, RoleDemand> demands;
  std::set<std::string> comparing;
  next_ = kTimeMax;
  for (const Need& need : needs) {
    for (const std::string& role : need.whole)
      demands[*comparing.insert(role).first].role = Text(role);
    if (!need.whole.empty()) continue;
    const std::string& role = launched_version(*need.service)->task.role;
    RoleDemand& demand = demands[role];
    demand.role = Text(role);
    demand.placement = PreferredPlacement::Spread;
    auto copies = copies_for(*need.service, need.missing + need.service->instances.size());
    if (copies && now < need.service->compares_from) {
      demand.shapes.push_back(*std::move(copies));
      next_ = std::min(next_, need.service->compares_from);
    } else {
      comparing.insert(role);
    }
  }
  // A role that needs nothing keeps its shapes, as it would be offered all agents without them.
  for (const auto& [role, asked] : asked_) {
    const auto [idle, fresh] = demands.try_emplace(role, asked.demand);
    if (!fresh) continue;
    for (CountedShape& shape : idle->second.shapes) shape.count = 0;
  }
  return send(std::move(demands), comparing, used, calls) && !needs.empty();
}

bool OfferRequests::ask_for_room(std::span<const Text> roles, std::span<const Need> needs,
                                 bool used, Time now, Calls& calls) {
  std::map<std::string, RoleDemand> demands;
  for (const Text& role : roles) demands.try_emplace(role.str());
  for (const auto& [role, asked] : asked_) demands.try_emplace(role);
  std::set<std::string> comparing;
  std::set<std::string> overdue;
  next_ = kTimeMax;
  for (const auto& [service, missing, whole] : needs) {
    comparing.insert(whole.begin(), whole.end());
    if (!whole.empty()) continue;
    const std::string& role = launched_version(*service)->task.role;
    auto copies = copies_for(*service, std::min(missing, kCopiesMax));
    if (!copies) {
      comparing.insert(role);
      continue;
    }
    demands[role].shapes.push_back(*std::move(copies));
    if (now < service->compares_from) {
      next_ = std::min(next_, service->compares_from);
    } else {
      overdue.insert(role);
    }
  }
  // A role that needs nothing has a demand too, or it could not lend while another one waits.
  const auto idle = make_ref(
      DemandShape{.name = Text("-"), .resources = parse_resources("cpus:1").value_or(Resources())});
  for (auto& [role, demand] : demands) {
    demand.role = Text(role);
    demand.placement = PreferredPlacement::Spread;
    if (demand.shapes.empty()) {
      demand.shapes.push_back({idle, 0});
    } else if (!overdue.contains(role)) {
      comparing.insert(role);
    }
  }
  return send(std::move(demands), comparing, used, calls) && !needs.empty();
}

bool OfferRequests::send(std::map<std::string, RoleDemand> demands,
                         const std::set<std::string>& comparing, bool used, Calls& calls) {
  bool revives = false;
  for (auto& [role, demand] : demands) {
    if (comparing.contains(role) || !validate_demand(demand)) demand.shapes.clear();
    const bool all_offers = demand.shapes.empty();
    const bool waits = !all_offers && demand.shapes.front().count > 0;
    const auto known = asked_.find(role);
    const bool told = known == asked_.end()
                          ? all_offers
                          : known->second.current && known->second.demand == demand;
    // Answers to offers change the master's counts, so an equal demand is sent again after them.
    if (told && !(used && waits)) continue;
    asked_[role] = {demand};
    calls.request(std::move(demand));
    revives = revives || all_offers || waits;
  }
  return revives;
}

void OfferRequests::forget() {
  for (auto& [role, asked] : asked_) asked.current = false;
}

}  // namespace meseta::services
