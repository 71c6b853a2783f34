#include <array>
#include <map>

#include "api/version.hpp"
#include "backends/linux/pages/walks.hpp"

namespace meseta {

namespace {

void write_identity(const Page& page, AgentId id, const AgentInfo& info) {
  JsonWriter& json = page.json;
  json.key("id").text(to_string(id));
  json.key("hostname").text(info.hostname.view());
  if (const auto port = parse_quantity(info.port.view())) {
    json.key("port").number(static_cast<std::uint64_t>(port->milli / 1000));
  }
  const std::string port = info.port.empty() ? "" : ":" + info.port.str();
  json.key("pid").text(page.info.agent_pid(id, info.ip.str() + port));
  json.key("version").text(api::kMesosVersion);
  json.key("capabilities").open_array(JsonWriter::Shape::Flat);
  for (const char* const capability : api::kAgentCapabilities) json.text(capability);
  json.close();
  json.key("attributes");
  write_attributes(info.attributes, json);
}

std::map<Text, Resources> reserved_by_role(const Resources& total) {
  std::map<Text, Resources> by_role;
  total.reserved().for_each(
      [&](const Resource& resource) { by_role[resource.reservations->back().role].add(resource); });
  return by_role;
}

void write_reserved(const Resources& total, JsonWriter& json) {
  json.key("reserved_resources").open_object(JsonWriter::Shape::Flat);
  for (const auto& [role, resources] : reserved_by_role(total)) {
    json.key(role.view());
    write_resources(resources, json);
  }
  json.close();
}

// What operators have requested for the agent.
void write_plans(const Page& page, AgentId id) {
  const Registry::Agent* const known = page.master.registry().agent(id);
  page.json.key("deactivated").boolean(known != nullptr && known->deactivated);
  if (known == nullptr || !known->drain) return;
  page.json.key("drain_info").open_object(JsonWriter::Shape::Flat);
  page.json.key("state").text(known->drained ? "DRAINED" : "DRAINING");
  page.json.close();
}

// The resources as the API has them, for tools that must know their reservations.
void write_full(const Page& page, const Resources& total, const AgentUsage& usage) {
  JsonWriter& json = page.json;
  json.key("reserved_resources_full").open_object(JsonWriter::Shape::Flat);
  for (const auto& [role, resources] : reserved_by_role(total)) {
    json.key(role.view()).raw(api::resources_json(resources));
  }
  json.close();
  json.key("unreserved_resources_full").raw(api::resources_json(total.unreserved()));
  json.key("used_resources_full").raw(api::resources_json(page.view.visible(usage.used)));
  json.key("offered_resources_full").raw(api::resources_json(page.view.visible(usage.offered)));
}

void write_slave(const Page& page, const AgentRecord& agent, bool full) {
  JsonWriter& json = page.json;
  const Resources total = page.view.visible(
      agent.accounted ? page.master.allocator()->total(agent.id) : agent.info->resources);
  const AgentUsage usage = usage_of(page.master, agent);
  json.open_object();
  write_identity(page, agent.id, *agent.info);
  write_domain(agent.info->domain.view(), json);
  json.key("active").boolean(agent.session.valid());
  write_plans(page, agent.id);
  if (const auto* const registration = page.chronicle.agent(agent.id)) {
    write_time("registered_time", registration->first, json);
    if (registration->latest > registration->first) {
      write_time("reregistered_time", registration->latest, json);
    }
  }
  json.key("resources");
  write_resources(total, json);
  json.key("used_resources");
  write_resources(page.view.visible(usage.used), json);
  json.key("offered_resources");
  write_resources(page.view.visible(usage.offered), json);
  write_reserved(total, json);
  json.key("unreserved_resources");
  write_resources(total.unreserved(), json);
  if (full) write_full(page, total, usage);
  json.close();
}

bool is_known(const AgentRecord& agent) {
  return agent.state != AgentState::Admitting && agent.state != AgentState::Awaited &&
         agent.state != AgentState::Unreachable;
}

}  // namespace

AgentUsage usage_of(const Master& master, const AgentRecord& agent) {
  if (!agent.accounted) return {};
  AgentUsage usage;
  master.task_table().for_each(agent.tasks, [&](Slot slot) {
    const TaskRecord& task = master.task_table()[slot];
    if (!is_terminal(task.state)) usage.used.add(*task.info->resources);
  });
  for_each<&ExecutorRecord::of_agent>(master.executor_table(), agent.executors, [&](Slot slot) {
    usage.used.add(master.executor_table()[slot].info->resources);
  });
  usage.offered = master.allocator()->total(agent.id);
  usage.offered.subtract_saturating(master.allocator()->free(agent.id));
  usage.offered.subtract_saturating(usage.used);
  return usage;
}

void write_slaves(const Page& page, bool full) {
  begin_list(page, "slaves");
  walk_agents(page, [&page, full](const AgentRecord& agent) {
    if (!is_known(agent) || !page.wants("slave_id", to_string(agent.id))) return;
    write_slave(page, agent, full);
  });
  end(page);
}

void write_recovered_slaves(const Page& page) {
  begin_list(page, "recovered_slaves");
  walk_agents(page, [&page](const AgentRecord& agent) {
    if (agent.state != AgentState::Awaited || !page.wants("slave_id", to_string(agent.id))) return;
    page.json.open_object();
    write_identity(page, agent.id, *agent.info);
    page.json.key("resources");
    write_resources(page.view.visible(agent.info->resources), page.json);
    page.json.close();
  });
  end(page);
}

}  // namespace meseta
