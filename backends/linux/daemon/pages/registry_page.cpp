// This file writes the page /registrar(1)/registry, which shows the master's stored state in the
// format of the Mesos registry.
#include <vector>

#include "api/master/policy_responses.hpp"
#include "backends/linux/daemon/pages/walks.hpp"

namespace meseta {

namespace {

void write_agent_id(AgentId id, JsonWriter& json) {
  json.key("id").open_object(JsonWriter::Shape::Flat);
  json.key("value").text(to_string(id));
  json.close();
}

// Adds the steps that write `key: {"slaves": [...]}`. `add_entries` must add the steps that write
// the entries of the list.
template <class AddEntries>
void write_agent_group(const Page& page, const char* key, AddEntries add_entries) {
  page.steps.once([&page, key] { page.json.key(key).open_object(); });
  begin_list(page, "slaves");
  add_entries();
  end(page);
  end(page);
}

void write_stored_agent(const Page& page, AgentId id, bool reachable) {
  const Registry::Agent* const known = page.master.registry().agent(id);
  if (known == nullptr || known->shut_down || known->reachable != reachable) return;
  JsonWriter& json = page.json;
  json.open_object(JsonWriter::Shape::Flat);
  if (reachable) {
    json.key("info").raw(
        api::agent_info_json(id, *known->info, page.state.visible(known->info->resources)));
  } else {
    write_agent_id(id, json);
    json.key("timestamp").open_object(JsonWriter::Shape::Flat);
    json.key("nanoseconds").fixed(known->unreachable_since.ns, 0);
    json.close();
  }
  json.key("deactivated").boolean(known->deactivated);
  json.close();
}

void write_gone_agents(const Page& page) {
  page.steps.once([&page] {
    const std::set<AgentId>& gone = page.master.registry().gone_agents();
    walk(page, std::vector<AgentId>(gone.begin(), gone.end()), Order::OldestFirst,
         [&page](AgentId id) {
           page.json.open_object(JsonWriter::Shape::Flat);
           write_agent_id(id, page.json);
           page.json.close();
         });
  });
}

void write_stored_maintenance(const Page& page) {
  const auto permits = [&](Action action) {
    return page.master.authorizer().permits(page.reader, action, {});
  };
  const MaintenancePlan& plan = page.master.registry().maintenance();
  JsonWriter& json = page.json;
  if (permits(Action::GetMaintenanceSchedules) && !plan.schedule().empty()) {
    json.key("schedules").open_array();
    json.raw(api::schedule_response(plan.schedule(), std::nullopt));
    json.close();
  }
  if (!permits(Action::GetMaintenanceStatuses)) return;
  json.key("machines").open_object();
  json.key("machines").open_array();
  for (const Machine& machine : plan.scheduled()) {
    json.open_object(JsonWriter::Shape::Flat);
    json.key("info").open_object(JsonWriter::Shape::Flat);
    json.key("id").open_object(JsonWriter::Shape::Flat);
    if (!machine.hostname.empty()) json.key("hostname").text(machine.hostname.view());
    if (!machine.ip.empty()) json.key("ip").text(machine.ip.view());
    json.close();
    json.key("mode").text(plan.down().contains(machine) ? "DOWN" : "DRAINING");
    json.close();
    json.close();
  }
  json.close();
  json.close();
}

void write_stored_roles(const Page& page) {
  constexpr unsigned kDecimals = 3;
  JsonWriter& json = page.json;
  json.key("weights").open_array();
  for (const auto& [role, milli] : page.state.weights()) {
    json.open_object(JsonWriter::Shape::Flat);
    json.key("info").open_object(JsonWriter::Shape::Flat);
    json.key("role").text(role.view());
    json.key("weight").fixed(milli, kDecimals);
    json.close();
    json.close();
  }
  json.close();
  const auto write_values = [&](const char* key, const auto& amounts) {
    json.key(key).open_object(JsonWriter::Shape::Flat);
    for (const auto& [name, amount] : amounts) {
      json.key(name.view()).open_object(JsonWriter::Shape::Flat);
      json.key("value").fixed(amount.milli, kDecimals);
      json.close();
    }
    json.close();
  };
  json.key("quota_configs").open_array();
  for (const QuotaConfig& quota : page.state.quotas()) {
    json.open_object(JsonWriter::Shape::Flat);
    json.key("role").text(quota.role.view());
    write_values("guarantees", quota.guarantees);
    write_values("limits", quota.limits);
    json.close();
  }
  json.close();
}

}  // namespace

void write_registry(const Page& page) {
  for (const bool reachable : {true, false}) {
    write_agent_group(page, reachable ? "slaves" : "unreachable", [&] {
      walk_agents(page, [&page, reachable](const AgentRecord& agent) {
        write_stored_agent(page, agent.id, reachable);
      });
    });
  }
  write_agent_group(page, "gone", [&] { write_gone_agents(page); });
  page.steps.once([&page] { write_stored_maintenance(page); });
  page.steps.once([&page] { write_stored_roles(page); });
}

}  // namespace meseta
