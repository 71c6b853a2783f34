#include "api/codec/framework.hpp"

#include <algorithm>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "api/codec/numbers.hpp"
#include "api/codec/priorities.hpp"
#include "engine/base/try.hpp"

namespace meseta::api {

namespace {

namespace wire = mesos::v1;
using wire::scheduler::AttributeConstraint;

bool has_capability(const wire::FrameworkInfo& info, wire::FrameworkInfo::Capability::Type type) {
  return std::any_of(info.capabilities().begin(), info.capabilities().end(),
                     [&](const auto& capability) { return capability.type() == type; });
}

Capabilities capabilities(const wire::FrameworkInfo& info) {
  using Capability = wire::FrameworkInfo::Capability;
  return {.revocable_resources = has_capability(info, Capability::REVOCABLE_RESOURCES),
          .shared_resources = has_capability(info, Capability::SHARED_RESOURCES),
          .gpu_resources = has_capability(info, Capability::GPU_RESOURCES),
          .reservation_refinement = has_capability(info, Capability::RESERVATION_REFINEMENT),
          .region_aware = has_capability(info, Capability::REGION_AWARE)};
}

std::vector<Text> roles(const wire::FrameworkInfo& info) {
  if (!multi_role(info)) return {Text(info.role())};
  std::vector<Text> roles;
  for (const std::string& role : info.roles()) roles.emplace_back(role);
  return roles;
}

// Returns the entries of a protobuf map sorted by key. Protobuf maps are unordered, but the
// deterministic engine needs the same order for the same call.
template <class Map>
auto sorted_by_key(const Map& map) {
  std::map<std::string, const typename Map::mapped_type*> sorted;
  for (const auto& [key, value] : map) sorted.emplace(key, &value);
  return sorted;
}

Result<std::vector<SmallestOffer>> smallest_offers(const wire::FrameworkInfo& info) {
  std::vector<SmallestOffer> offers;
  for (const auto& [role, filters] : sorted_by_key(info.offer_filters())) {
    if (!filters->has_min_allocatable_resources()) continue;
    SmallestOffer& offer = offers.emplace_back(SmallestOffer{Text(role), {}});
    for (const auto& alternative : filters->min_allocatable_resources().quantities()) {
      Quantities& amounts = offer.alternatives.emplace_back();
      for (const auto& [name, value] : sorted_by_key(alternative.quantities())) {
        const auto known = parse_resource_name(name);
        const auto amount = quantity(value->value());
        if (!known || !amount) {
          return refuse("offer_filters[\"" + role + "\"]: resource '" + name +
                        "': " + (known ? amount.error() : known.error()).message);
        }
        amounts.set(*known, *amount);
      }
    }
  }
  return offers;
}

AttributeSelector selector(const AttributeConstraint::Selector& from) {
  using Kind = AttributeSelector::Kind;
  if (from.has_attribute_name()) return {Kind::AttributeName, Text(from.attribute_name())};
  switch (from.pseudoattribute_type()) {
    case AttributeConstraint::Selector::HOSTNAME:
      return {Kind::Hostname, {}};
    case AttributeConstraint::Selector::REGION:
      return {Kind::Region, {}};
    case AttributeConstraint::Selector::ZONE:
      return {Kind::Zone, {}};
    default:
      return {};
  }
}

AttributePredicate predicate(const AttributeConstraint::Predicate& from) {
  using Kind = AttributePredicate::Kind;
  if (from.has_exists()) return {Kind::Exists, {}};
  if (from.has_not_exists()) return {Kind::NotExists, {}};
  if (from.has_text_equals()) return {Kind::TextEquals, Text(from.text_equals().value())};
  if (from.has_text_not_equals())
    return {Kind::TextNotEquals, Text(from.text_not_equals().value())};
  if (from.has_text_matches()) return {Kind::TextMatches, Text(from.text_matches().regex())};
  if (from.has_text_not_matches()) {
    return {Kind::TextNotMatches, Text(from.text_not_matches().regex())};
  }
  return {};
}

OfferConstraints offer_constraints(const wire::scheduler::OfferConstraints& from) {
  OfferConstraints constraints;
  for (const auto& [role, given] : sorted_by_key(from.role_constraints())) {
    constraints.roles.push_back({Text(role), constraint_groups(*given)});
  }
  return constraints;
}

std::string payload(wire::FrameworkInfo info) {
  info.clear_id();
  return info.SerializeAsString();
}

void write_selector(const AttributeSelector& from, AttributeConstraint::Selector& to) {
  using Kind = AttributeSelector::Kind;
  using Selector = AttributeConstraint::Selector;
  if (from.kind == Kind::AttributeName) to.set_attribute_name(from.attribute_name.str());
  if (from.kind == Kind::Hostname) to.set_pseudoattribute_type(Selector::HOSTNAME);
  if (from.kind == Kind::Region) to.set_pseudoattribute_type(Selector::REGION);
  if (from.kind == Kind::Zone) to.set_pseudoattribute_type(Selector::ZONE);
}

void write_predicate(const AttributePredicate& from, AttributeConstraint::Predicate& to) {
  using Kind = AttributePredicate::Kind;
  if (from.kind == Kind::Exists) to.mutable_exists();
  if (from.kind == Kind::NotExists) to.mutable_not_exists();
  if (from.kind == Kind::TextEquals) to.mutable_text_equals()->set_value(from.text.str());
  if (from.kind == Kind::TextNotEquals) to.mutable_text_not_equals()->set_value(from.text.str());
  if (from.kind == Kind::TextMatches) to.mutable_text_matches()->set_regex(from.text.str());
  if (from.kind == Kind::TextNotMatches) to.mutable_text_not_matches()->set_regex(from.text.str());
}

}  // namespace

std::vector<ConstraintGroup> constraint_groups(const WireGroups& from) {
  std::vector<ConstraintGroup> groups;
  for (const auto& group : from.groups()) {
    ConstraintGroup& all = groups.emplace_back();
    for (const AttributeConstraint& one : group.attribute_constraints()) {
      all.constraints.push_back({selector(one.selector()), predicate(one.predicate())});
    }
  }
  return groups;
}

void write(const std::vector<ConstraintGroup>& groups, WireGroups& to) {
  for (const ConstraintGroup& group : groups) {
    auto& all = *to.add_groups();
    for (const auto& one : group.constraints) {
      AttributeConstraint& added = *all.add_attribute_constraints();
      write_selector(one.selector, *added.mutable_selector());
      write_predicate(one.predicate, *added.mutable_predicate());
    }
  }
}

void write(const OfferConstraints& constraints, wire::scheduler::OfferConstraints& to) {
  for (const RoleConstraints& of_role : constraints.roles) {
    write(of_role.groups, (*to.mutable_role_constraints())[of_role.role.str()]);
  }
}

bool multi_role(const wire::FrameworkInfo& info) {
  return has_capability(info, wire::FrameworkInfo::Capability::MULTI_ROLE);
}

bool supports_killing(const wire::FrameworkInfo& info) {
  return has_capability(info, wire::FrameworkInfo::Capability::TASK_KILLING_STATE);
}

Result<FrameworkInfo> framework_info(const wire::FrameworkInfo& info,
                                     const wire::scheduler::OfferConstraints& constraints) {
  const auto failover_timeout = duration(info.failover_timeout());
  if (!failover_timeout) return refuse("failover_timeout: " + failover_timeout.error().message);
  if (multi_role(info) && info.has_role()) {
    return refuse("role: not allowed with the capability MULTI_ROLE; set roles instead");
  }
  if (!multi_role(info) && info.roles_size() > 0) {
    return refuse("roles: needs the capability MULTI_ROLE; without it, set role instead");
  }
  auto smallest = smallest_offers(info);
  TRY(smallest);
  const auto priority = priority_of(info);
  TRY(priority);
  return FrameworkInfo{
      .name = Text(info.name()),
      .user = Text(info.user()),
      .principal = Text(info.principal()),
      .roles = roles(info),
      .failover_timeout = *failover_timeout,
      .checkpoint = info.checkpoint(),
      .partition_aware = has_capability(info, wire::FrameworkInfo::Capability::PARTITION_AWARE),
      .capabilities = capabilities(info),
      .constraints = offer_constraints(constraints),
      .smallest_offers = *std::move(smallest),
      .payload = Text(payload(info)),
      .priority = *priority};
}

}  // namespace meseta::api
