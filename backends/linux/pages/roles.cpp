#include <memory>
#include <span>

#include "backends/linux/pages/walks.hpp"

namespace meseta {

namespace {

constexpr unsigned kThousandths = 3;  // Decimals.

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
  if (quota.lend) json.key("lend").boolean(true);
  if (quota.priority) json.key("priority").fixed(*quota.priority, 0);
  if (quota.priority_max) json.key("priority_max").fixed(*quota.priority_max, 0);
  json.close();
}

void write_role(const Page& page, const Text& name, const api::RoleDescription& role) {
  JsonWriter& json = page.json;
  json.open_object();
  json.key("name").text(name.view());
  json.key("weight").fixed(role.weight_milli, kThousandths);
  json.key("frameworks").open_array(JsonWriter::Shape::Flat);
  for (const std::string& framework : role.frameworks) json.text(framework);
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

}  // namespace

void write_roles(const Page& page) {
  const auto roles = std::make_shared<MasterReader::Roles>();
  page.steps.once([&page, roles] {
    *roles = page.state.configured_roles();
    const std::span<const Slot> all = page.master.frameworks().ordered();
    walk(page, std::vector<Slot>(all.begin(), all.end()), Order::OldestFirst,
         [&page, roles](Slot slot) {
           page.state.add_to_roles(page.master.frameworks()[slot], *roles);
         });
  });
  walk_agents(page,
              [&page, roles](const AgentRecord& agent) { page.state.add_to_roles(agent, *roles); });
  begin_list(page, "roles");
  page.steps.add([&page, roles] {
    if (roles->empty()) return false;
    const auto next = roles->extract(roles->begin());
    const api::RoleDescription& role = next.mapped();
    const bool known = role.listed || !role.reserved.empty();
    if (known && page.view.sees_role(next.key())) write_role(page, next.key(), role);
    return true;
  });
  end(page);
}

}  // namespace meseta
