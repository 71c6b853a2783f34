#include "services/offer_requests.hpp"

#include <algorithm>
#include <optional>
#include <set>
#include <utility>

#include "engine/demand/validation.hpp"
#include "engine/resources/text_form.hpp"
#include "services/rollout.hpp"

namespace meseta::services {

namespace {

// No value if the service needs all offers.
std::optional<CountedShape> copies_for(const OfferRequests::Need& need, Time now) {
  const Service& service = *need.service;
  const TaskSpec& task = launched_version(service)->task;
  const std::size_t count = need.missing + service.instances.size();
  const bool compares = !task.constraints.empty() || !task.spread.empty();
  if (compares || count > OfferRequests::kCopiesMax || now >= service.compares_from) return {};
  DemandShape shape{.name = Text(service.name),
                    .resources = parse_resources(task.resources).value_or(Resources())};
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
    const std::string& role = launched_version(*need.service)->task.role;
    RoleDemand& demand = demands[role];
    demand.role = Text(role);
    demand.placement = PreferredPlacement::Spread;
    if (auto copies = copies_for(need, now)) {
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
  return revives && !needs.empty();
}

void OfferRequests::forget() {
  for (auto& [role, asked] : asked_) asked.current = false;
}

}  // namespace meseta::services
