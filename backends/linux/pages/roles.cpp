#include <map>
#include <memory>
#include <span>

#include "backends/linux/pages/walks.hpp"

namespace meseta {

namespace {

constexpr unsigned kThousandths = 3;  // Decimals.

struct ShownRole {
  std::vector<FrameworkId> frameworks;  // Subscribed to the role, and visible to the reader.
  bool configured = false;              // Has a weight or a quota.
  Quantities allocated;                 // To the role itself, without its child roles.
  Quantities offered;                   // Likewise.
  Quantities reserved;                  // For the role itself, without its child roles.
};
using Roles = std::map<Text, ShownRole>;

void write_quota(const Page& page, const Text& role, const Quota& quota) {
  JsonWriter& json = page.json;
  json.key("quota").open_object(JsonWriter::Shape::Flat);
  json.key("role").text(role.view());
  json.key("guarantee");
  write_resources(quota.guarantee, json);
  // Resources without a limit are left out.
  json.key("limit").open_object(JsonWriter::Shape::Flat);
  quota.limits.for_each([&](const ResourceName& name, Quantity most) {
    json.key(name.view()).fixed(most.milli, kThousandths);
  });
  json.close();
  json.key("consumed");
  write_resources(page.master.allocator()->quotas().consumed(role), json);
  json.close();
}

std::int64_t weight_of(const Master& master, const Text& role) {
  const auto set = master.registry().weights().find(role);
  if (set != master.registry().weights().end()) return set->second;
  for (const RoleWeight& weight : master.options().allocator.weights) {
    if (weight.role == role) return weight.weight_milli;
  }
  return kWeightMilliDefault;
}

void write_role(const Page& page, const Text& name, const ShownRole& role) {
  JsonWriter& json = page.json;
  json.open_object();
  json.key("name").text(name.view());
  json.key("weight").fixed(weight_of(page.master, name), kThousandths);
  json.key("frameworks").open_array(JsonWriter::Shape::Flat);
  for (const FrameworkId framework : role.frameworks) json.text(name_of(page, framework));
  json.close();
  json.key("resources");
  write_resources(role.allocated, json);
  json.key("offered");
  write_resources(role.offered, json);
  json.key("allocated");
  write_resources(role.allocated, json);
  json.key("reserved");
  write_resources(role.reserved, json);
  if (page.master.authorizer().permits(page.reader, Action::GetQuotas, {.value = name})) {
    const Quota* const quota = page.view.quota(name);
    write_quota(page, name, quota == nullptr ? Quota() : *quota);
  }
  json.close();
}

void add_configured(const Page& page, Roles& roles) {
  for (const RoleWeight& weight : page.master.options().allocator.weights) {
    roles[weight.role].configured = true;
  }
  for (const auto& [role, weight_milli] : page.master.registry().weights()) {
    roles[role].configured = true;
  }
  page.master.allocator()->quotas().for_each([&](const Text& role, const Quota&) {
    if (page.view.quota(role) != nullptr) roles[role].configured = true;
  });
}

// Its resources count also if the reader may not see the framework.
void add_framework(const Page& page, const FrameworkRecord& framework, Roles& roles) {
  if (!framework.info) return;
  for (const Text& role : framework.roles) {
    roles[role].allocated += page.master.allocator()->used(framework.id, role);
    roles[role].offered += page.master.allocator()->offered(framework.id, role);
  }
  if (!page.view.sees(framework)) return;
  for (const Text& role : framework.info->roles) roles[role].frameworks.push_back(framework.id);
}

void add_agent(const Page& page, const AgentRecord& agent, Roles& roles) {
  if (!agent.accounted) return;
  page.master.allocator()->total(agent.id).reserved().for_each([&](const Resource& resource) {
    roles[resource.reservations->back().role].reserved += Resources(resource).scalars();
  });
}

}  // namespace

void write_roles(const Page& page) {
  const auto roles = std::make_shared<Roles>();
  page.steps.once([&page, roles] {
    add_configured(page, *roles);
    const std::span<const Slot> all = page.master.frameworks().ordered();
    walk(
        page, std::vector<Slot>(all.begin(), all.end()), Order::OldestFirst,
        [&page, roles](Slot slot) { add_framework(page, page.master.frameworks()[slot], *roles); });
  });
  walk_agents(page, [&page, roles](const AgentRecord& agent) { add_agent(page, agent, *roles); });
  begin_list(page, "roles");
  page.steps.add([&page, roles] {
    if (roles->empty()) return false;
    const auto next = roles->extract(roles->begin());
    const ShownRole& role = next.mapped();
    const bool known = role.configured || !role.frameworks.empty() || !role.reserved.empty();
    if (known && page.view.sees_role(next.key())) write_role(page, next.key(), role);
    return true;
  });
  end(page);
}

}  // namespace meseta
