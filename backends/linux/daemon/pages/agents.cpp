#include <array>
#include <map>

#include "api/version.hpp"
#include "backends/linux/daemon/pages/walks.hpp"

namespace meseta {

namespace {

void write_agent_identity(const api::AgentDescription& agent, JsonWriter& json) {
  const AgentInfo& info = *agent.info;
  json.key("id").text(to_string(agent.id));
  json.key("hostname").text(info.hostname.view());
  if (const auto port = parse_quantity(info.port.view())) {
    json.key("port").number(static_cast<std::uint64_t>(port->milli / 1000));
  }
  json.key("pid").text(agent.pid);
  json.key("version").text(api::kMesosVersion);
  write_agent_capabilities(json);
  json.key("attributes");
  write_attributes(info.attributes, json);
}

// Writes whether the agent is active and connected, when it registered, and whether an operator has
// deactivated it or is draining it.
void write_agent_status(const api::AgentDescription& agent, JsonWriter& json) {
  json.key("active").boolean(agent.active);
  json.key("connected").boolean(agent.connected);
  json.key("deactivated").boolean(agent.deactivated);
  if (agent.times.first != Time{}) write_registration(agent.times, json);
  if (!agent.drain) return;
  json.key("drain_info").open_object(JsonWriter::Shape::Flat);
  json.key("state").text(agent.drained ? "DRAINED" : "DRAINING");
  write_drain_config(*agent.drain, json.key("config"));
  json.close();
  const Time since = std::max(agent.times.first, agent.draining_since);
  if (agent.times.first != Time{}) write_time("estimated_drain_start_time_seconds", since, json);
}

void write_degraded(const Page& page, const AgentRecord& agent,
                    const api::AgentDescription& shown) {
  const std::string why = page.info.degraded_reason(agent.node);
  if (shown.connected && !why.empty()) page.json.key("degraded").text(why);
}

// Writes the number of the agent's tasks that belong to namespaces, and names the first few. A
// drain gives these tasks time to move to other agents.
void write_service_tasks(const Page& page, const AgentRecord& agent) {
  constexpr std::size_t kNamedMax = 10;
  std::uint64_t count = 0;
  std::vector<std::pair<Text, Text>> named;
  page.master.task_table().for_each(agent.tasks, [&](Slot slot) {
    const TaskRecord& task = page.master.task_table()[slot];
    const FrameworkRecord& owner = page.master.frameworks()[task.framework];
    if (is_terminal(task.state) || owner.info->drain_delay == Duration{}) return;
    ++count;
    if (named.size() < kNamedMax && page.view.sees(owner) && page.view.sees(owner, *task.info)) {
      named.emplace_back(owner.info->name, task.info->name);
    }
  });
  if (count == 0) return;
  JsonWriter& json = page.json;
  json.key("service_tasks").open_object(JsonWriter::Shape::Flat);
  json.key("count").number(count);
  json.key("first").open_array();
  for (const auto& [space, task] : named) {
    json.open_object();
    json.key("namespace").text(space.view());
    json.key("id").text(task.view());
    json.close();
  }
  json.close();
  json.close();
}

void write_allocations(const Page& page, const AgentRecord& agent) {
  const Master& master = page.master;
  std::map<Text, Resources> used;
  std::map<Text, Resources> offered;
  const auto role_of = [&](const auto& record) -> const Text& {
    return master.frameworks()[record.framework].roles[record.role];
  };
  master.task_table().for_each(agent.tasks, [&](Slot slot) {
    const TaskRecord& task = master.task_table()[slot];
    if (!is_terminal(task.state))
      used[role_of(task)].add(page.state.visible(*task.info->resources));
  });
  for_each<&ExecutorRecord::of_agent>(master.executor_table(), agent.executors, [&](Slot slot) {
    const ExecutorRecord& executor = master.executor_table()[slot];
    used[role_of(executor)].add(page.state.visible(executor.info->resources));
  });
  for_each<&OfferRecord::of_agent>(master.offer_table(), agent.offers, [&](Slot slot) {
    const OfferRecord& offer = master.offer_table()[slot];
    offered[role_of(offer)].add(page.state.visible(offer.resources));
  });
  page.json.key("used_resources_full").raw(api::resources_json(used));
  page.json.key("offered_resources_full").raw(api::resources_json(offered));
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
  const api::AgentDescription shown = page.state.agent(agent.id, agent.info);
  write_agent_identity(shown, json);
  write_domain(agent.info->domain.view(), json);
  write_agent_status(shown, json);
  write_degraded(page, agent, shown);
  write_resources(shown.total, json.key("resources"));
  write_resources(shown.allocated, json.key("used_resources"));
  write_resources(shown.offered, json.key("offered_resources"));
  write_reservations(shown.total, "", json);
  if (!full) return;
  write_reservations(shown.total, "_full", json);
  write_allocations(page, agent);
}

void write_brief_slave(const Page& page, const AgentRecord& agent,
                       const api::AgentDescription& shown, const AgentSums& sums) {
  JsonWriter& json = page.json;
  json.open_object(JsonWriter::Shape::Flat);
  json.key("id").text(to_string(agent.id));
  json.key("hostname").text(agent.info->hostname.view());
  json.key("pid").text(shown.pid);
  write_attributes(agent.info->attributes, json.key("attributes"));
  write_domain(agent.info->domain.view(), json);
  write_agent_status(shown, json);
  write_degraded(page, agent, shown);
  write_resources(sums.resources, json.key("resources"));
  write_resources(sums.used, json.key("used_resources"));
  sums.tasks.write_nonzero(json);
  json.close();
}

bool is_listed(const AgentRecord& agent) {
  return agent.state != AgentState::Admitting && agent.state != AgentState::Awaited &&
         agent.state != AgentState::Unreachable;
}

void write_slaves(const Page& page, bool full) {
  begin_list(page, "slaves");
  walk_chosen_agents(page, [&page, full](const AgentRecord& agent) {
    if (!is_listed(agent)) return;
    page.json.open_object();
    write_slave_fields(page, agent, full);
    if (!page.request.parameter("slave_id").empty()) write_service_tasks(page, agent);
    page.json.close();
  });
  end(page);
}

void write_recovered_slaves(const Page& page) {
  begin_list(page, "recovered_slaves");
  walk_chosen_agents(page, [&page](const AgentRecord& agent) {
    if (agent.state != AgentState::Awaited) return;
    page.json.open_object();
    const api::AgentDescription shown = page.state.agent(agent.id, agent.info);
    write_agent_identity(shown, page.json);
    write_resources(shown.configured, page.json.key("resources"));
    page.json.close();
  });
  end(page);
}

}  // namespace meseta
