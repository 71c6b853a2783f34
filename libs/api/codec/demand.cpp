#include "api/codec/demand.hpp"

#include <string>
#include <utility>

#include "api/codec/framework.hpp"
#include "api/codec/resources.hpp"
#include "engine/event/fields.hpp"

namespace meseta::api {

using WireDemand = mesos::v1::scheduler::Demand;

Result<RoleDemand> role_demand(const WireDemand& from) {
  const bool spread = from.placement() == WireDemand::SPREAD;
  RoleDemand demand{.role = Text(from.role()),
                    .placement = spread ? PreferredPlacement::Spread : PreferredPlacement::Pack,
                    .offer_copies_max = from.offer_copies_max()};
  for (const WireDemand::Shape& shape : from.shapes()) {
    const std::string position = std::to_string(demand.shapes.size());
    if (!shape.has_count()) return refuse("shapes[" + position + "].count: missing");
    auto needed = resources(shape.resources());
    if (!needed) return refuse("shapes[" + position + "].resources: " + needed.error().message);
    DemandShape read{.name = Text(shape.name()),
                     .resources = *std::move(needed),
                     .ports = shape.ports(),
                     .cards = shape.cards(),
                     .constraints = constraint_groups(shape.constraints())};
    if (shape.has_priority()) read.priority = shape.priority();
    if (!shape.has_name()) read.name = Text(digest_of(read).hex());
    demand.shapes.push_back({make_ref(std::move(read)), shape.count()});
  }
  return demand;
}

void write(const RoleDemand& demand, WireDemand& to) {
  to.set_role(demand.role.str());
  if (demand.placement == PreferredPlacement::Spread) to.set_placement(WireDemand::SPREAD);
  to.set_offer_copies_max(demand.offer_copies_max);
  for (const auto& [shape, count] : demand.shapes) {
    WireDemand::Shape& added = *to.add_shapes();
    added.set_name(shape->name.str());
    write(shape->resources, {.refined = true}, *added.mutable_resources());
    added.set_count(count);
    added.set_ports(shape->ports);
    added.set_cards(shape->cards);
    if (shape->priority) added.set_priority(*shape->priority);
    if (!shape->constraints.empty()) write(shape->constraints, *added.mutable_constraints());
  }
}

}  // namespace meseta::api
