#include <array>
#include <map>

#include "api/version.hpp"
#include "backends/linux/pages/walks.hpp"

namespace meseta {

namespace {

void write_agent_identity(const Page& page, AgentId id, const AgentInfo& info) {
  JsonWriter& json = page.json;
  json.key("id").text(to_string(id));
  json.key("hostname").text(info.hostname.view());
  if (const auto port = parse_quantity(info.port.view())) {
    json.key("port").number(static_cast<std::uint64_t>(port->milli / 1000));
  }
  const std::string port = info.port.empty() ? "" : ":" + info.port.str();
  json.key("pid").text(page.info.agent_pid(id, info.ip.str() + port));
  json.key("version").text(api::kMesosVersion);
  write_agent_capabilities(json);
  json.key("attributes");
  write_attributes(info.attributes, json);
}

// With what operators have requested for the agent.
void write_standing(const Page& page, const AgentRecord& agent) {
  JsonWriter& json = page.json;
  const Registry::Agent* const known = page.master.registry().agent(agent.id);
  const bool deactivated = known != nullptr && known->deactivated;
  json.key("active").boolean(agent.session.valid() && !deactivated);
  json.key("connected").boolean(agent.session.valid());
  json.key("deactivated").boolean(deactivated);
  const Chronicle::Registration* const times = page.chronicle.agent(agent.id);
  if (times != nullptr) {
    write_time("registered_time", times->first, json);
    if (times->latest > times->first) write_time("reregistered_time", times->latest, json);
  }
  if (known == nullptr || !known->drain) return;
  json.key("drain_info").open_object(JsonWriter::Shape::Flat);
  json.key("state").text(known->drained ? "DRAINED" : "DRAINING");
  write_drain_config(*known->drain, json.key("config"));
  json.close();
  if (times == nullptr) return;
  write_time("estimated_drain_start_time_seconds", std::max(times->first, times->draining), json);
}

}  // namespace

void write_agent_capabilities(JsonWriter& json) {
  json.key("capabilities").open_array(JsonWriter::Shape::Flat);
  for (const char* const capability : api::kAgentCapabilities) json.text(capability);
  json.close();
}

void write_reservations(const Resources& all, const std::string& suffix, JsonWriter& json) {
  const auto write = [&](std::string_view key, const Resources& resources) {
    if (suffix == "_full") return json.key(key).raw(api::resources_json(resources));
    write_resources(resources, json.key(key));
  };
  std::map<Text, Resources> by_role;
  all.reserved().for_each(
      [&](const Resource& resource) { by_role[resource.reservations->back().role].add(resource); });
  json.key("reserved_resources" + suffix).open_object(JsonWriter::Shape::Flat);
  for (const auto& [role, resources] : by_role) write(role.view(), resources);
  json.close();
  write("unreserved_resources" + suffix, all.unreserved());
}

void write_drain_config(const DrainTerms& terms, JsonWriter& json) {
  json.open_object(JsonWriter::Shape::Flat);
  json.key("mark_gone").boolean(terms.mark_gone);
  if (terms.grace_max) {
    json.key("max_grace_period").open_object();
    json.key("nanoseconds").fixed(terms.grace_max->ns, 0);
    json.close();
  }
  json.close();
}

void write_slave_fields(const Page& page, const AgentRecord& agent, bool full) {
  JsonWriter& json = page.json;
  const Resources total = page.view.visible(
      agent.accounted ? page.master.allocator()->total(agent.id) : agent.info->resources);
  const AgentUsage usage = usage_of(page.master, agent);
  const Resources used = page.view.visible(usage.used);
  const Resources offered = page.view.visible(usage.offered);
  write_agent_identity(page, agent.id, *agent.info);
  write_domain(agent.info->domain.view(), json);
  write_standing(page, agent);
  write_resources(total, json.key("resources"));
  write_resources(used, json.key("used_resources"));
  write_resources(offered, json.key("offered_resources"));
  write_reservations(total, "", json);
  if (!full) return;
  write_reservations(total, "_full", json);
  json.key("used_resources_full").raw(api::resources_json(used));
  json.key("offered_resources_full").raw(api::resources_json(offered));
}

bool is_listed(const AgentRecord& agent) {
  return agent.state != AgentState::Admitting && agent.state != AgentState::Awaited &&
         agent.state != AgentState::Unreachable;
}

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
    if (!is_listed(agent) || !page.wants("slave_id", to_string(agent.id))) return;
    page.json.open_object();
    write_slave_fields(page, agent, full);
    page.json.close();
  });
  end(page);
}

void write_recovered_slaves(const Page& page) {
  begin_list(page, "recovered_slaves");
  walk_agents(page, [&page](const AgentRecord& agent) {
    if (agent.state != AgentState::Awaited || !page.wants("slave_id", to_string(agent.id))) return;
    page.json.open_object();
    write_agent_identity(page, agent.id, *agent.info);
    page.json.key("resources");
    write_resources(page.view.visible(agent.info->resources), page.json);
    page.json.close();
  });
  end(page);
}

}  // namespace meseta
