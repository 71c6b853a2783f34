#include <memory>
#include <span>

#include "backends/linux/daemon/pages/role_ports.hpp"
#include "backends/linux/daemon/pages/walks.hpp"
#include "engine/master/loans.hpp"

namespace meseta {

namespace {

// The number of decimal places of a value that is stored in thousandths.
constexpr unsigned kThousandths = 3;

// Writes the scalar resources and, unless it is 0, the number of ports.
void write_amounts(std::string_view key, Quantities scalars, std::int64_t ports, JsonWriter& json) {
  if (ports > 0) scalars.set(ResourceName("ports"), Quantity{ports * 1'000});
  write_resources(scalars, json.key(key));
}

void write_loans(const Page& page, const Quota& quota, const RoleLoans& loans) {
  JsonWriter& json = page.json;
  write_resources(loans.lent, json.key("lent"));
  write_resources(loans.borrowed, json.key("borrowed"));
  if (!quota.lend) return;
  const char* const state = loans.paused_by.empty() ? "on" : "paused";
  json.key("lending").text(page.master.options().preemption.enabled ? state : "off");
  json.key("lending_paused_by").open_array();
  for (const FrameworkId id : loans.paused_by) {
    const FrameworkRecord* const framework = find_framework(page, id);
    if (framework == nullptr || !page.view.sees(*framework)) continue;
    json.open_object();
    json.key("id").text(known_as(id, framework->info));
    json.key("name").text(framework->info->name.view());
    json.close();
  }
  json.close();
}

void write_quota(const Page& page, const Text& role, const Quota& quota, const Loans& loans,
                 std::int64_t ports) {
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
  write_amounts("consumed", page.master.allocator()->quotas().consumed(role), ports, json);
  if (quota.lend) json.key("lend").boolean(true);
  if (quota.priority) json.key("priority").fixed(*quota.priority, 0);
  if (quota.priority_max) json.key("priority_max").fixed(*quota.priority_max, 0);
  if (loans.contains(role)) write_loans(page, quota, loans.at(role));
  json.close();
}

void write_role(const Page& page, const Text& name, const api::RoleDescription& role,
                const Loans& loans, const RolePorts::Counts& ports) {
  JsonWriter& json = page.json;
  json.open_object();
  json.key("name").text(name.view());
  json.key("weight").fixed(role.weight_milli, kThousandths);
  json.key("frameworks").open_array(JsonWriter::Shape::Flat);
  for (const std::string& framework : role.frameworks) json.text(framework);
  json.close();
  write_amounts("resources", role.allocated, ports.allocated, json);
  write_amounts("offered", role.offered, ports.offered, json);
  write_amounts("allocated", role.allocated, ports.allocated, json);
  write_amounts("reserved", role.reserved, ports.reserved, json);
  if (page.master.authorizer().permits(page.reader, Action::GetQuotas, {.value = name})) {
    const Quota* const quota = page.view.quota(name);
    write_quota(page, name, quota == nullptr ? Quota() : *quota, loans, ports.consumed);
  }
  json.close();
}

}  // namespace

void write_roles(const Page& page) {
  const auto roles = std::make_shared<MasterReader::Roles>();
  const auto loans = std::make_shared<Loans>();
  page.steps.once([&page, roles, loans] {
    *loans = loans_of(page.master);
    *roles = page.state.configured_roles();
    const std::span<const Slot> all = page.master.frameworks().ordered();
    walk(page, std::vector<Slot>(all.begin(), all.end()), Order::OldestFirst,
         [&page, roles](Slot slot) {
           page.state.add_to_roles(page.master.frameworks()[slot], *roles);
         });
  });
  const auto ports = std::make_shared<RolePorts>();
  walk_agents(page, [&page, roles, ports](const AgentRecord& agent) {
    page.state.add_to_roles(agent, *roles);
    ports->add(page.master, agent);
  });
  page.steps.once([&page, roles, loans, ports] {
    std::erase_if(*roles, [&](const auto& one) {
      const auto& [name, role] = one;
      const bool known = role.always_listed || !role.reserved.empty() ||
                         ports->of(name).reserved > 0 || loans->contains(name);
      return !known || !page.view.sees_role(name);
    });
    MasterReader::add_ancestors(*roles);
  });
  begin_list(page, "roles");
  page.steps.add([&page, roles, loans, ports] {
    if (roles->empty()) return false;
    const auto next = roles->extract(roles->begin());
    if (page.view.sees_role(next.key()))
      write_role(page, next.key(), next.mapped(), *loans, ports->of(next.key()));
    return true;
  });
  end(page);
}

}  // namespace meseta
