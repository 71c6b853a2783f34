// This file writes the page /summary. Its sums are computed in one pass over the agents and their
// tasks. They count only what the other pages would show to the same reader.
#include <map>
#include <memory>

#include "backends/linux/daemon/pages/task_filter.hpp"
#include "backends/linux/daemon/pages/walks.hpp"

namespace meseta {

namespace {

struct ClusterSums {
  StateCounts tasks;
  std::uint64_t waiting = 0;
  Quantities resources;
  Quantities used;
  std::map<std::string_view, std::uint64_t> agents;  // The number of agents in each state.
  std::uint64_t connected_inactive = 0;
  std::uint64_t frameworks = 0;
  Lookup<FrameworkId, StateCounts> by_framework;
};

std::string_view agent_state_word(const Page& page, const AgentRecord& record,
                                  const api::AgentDescription& agent) {
  if (agent.drain) return agent.drained ? "drained" : "draining";
  if (agent.deactivated) return "deactivated";
  if (!agent.connected) return "disconnected";
  return page.info.degraded_reason(record.node).empty() ? "active" : "degraded";
}

// Adds the agent's tasks to the cluster's `sums`, and returns the sums for this agent alone.
AgentSums add_agent_tasks(const Page& page, const AgentRecord& agent, ClusterSums& sums) {
  const Master& master = page.master;
  const Resources total =
      agent.accounted ? master.allocator()->total(agent.id) : agent.info->resources;
  // If all of the agent's scalar resources are unreserved and non-revocable, sum only the tasks'
  // scalars. Summing their full resources, with port ranges, would take most of the page's time.
  const bool plain = total.scalars() == total.ordinary();
  AgentSums own{.resources = page.state.visible(total).non_revocable().scalars()};
  prefetch_tasks(master, agent);
  master.task_table().for_each(agent.tasks, [&](Slot slot) {
    const TaskRecord& task = master.task_table()[slot];
    const FrameworkRecord& owner = master.frameworks()[task.framework];
    if (plain && !is_terminal(task.state)) own.used += task.info->resources->ordinary();
    if (!page.view.sees(owner, *task.info)) return;
    own.tasks.add(task.state);
    sums.tasks.add(task.state);
    sums.by_framework[owner.id].add(task.state);
    if (task_waits(page, task)) ++sums.waiting;
  });
  for_each<&ExecutorRecord::of_agent>(master.executor_table(), agent.executors, [&](Slot slot) {
    own.used += master.executor_table()[slot].info->resources.ordinary();
  });
  if (!plain) own.used = page.state.agent(agent.id, agent.info).allocated.non_revocable().scalars();
  return own;
}

void add_agent_sums(const Page& page, const AgentRecord& agent, bool shown, ClusterSums& sums) {
  const AgentSums own = add_agent_tasks(page, agent, sums);
  if (agent.state == AgentState::Awaited) ++sums.agents["recovered"];
  if (agent.state == AgentState::Unreachable) ++sums.agents["unreachable"];
  if (!is_listed(agent)) return;
  const api::AgentDescription standing = page.state.agent_without_use(agent.id, agent.info);
  ++sums.agents[agent_state_word(page, agent, standing)];
  if (standing.connected && !standing.active) ++sums.connected_inactive;
  sums.resources += own.resources;
  sums.used += own.used;
  if (shown) write_brief_slave(page, agent, standing, own);
}

void add_framework_sums(const Page& page, FrameworkId id,
                        const std::shared_ptr<ClusterSums>& sums) {
  ++sums->frameworks;
  if (page.master_history.removed().of(id).unreachable.empty()) return;
  walk_unreachable(page, id, [sums, id](const ShownTask& task) {
    sums->tasks.add(task.state);
    if (is_terminal(task.state)) return;
    sums->by_framework[id].add(task.state);
    ++sums->waiting;
  });
}

void write_cluster_sums(const ClusterSums& sums, JsonWriter& json) {
  json.key("totals").open_object();
  json.key("slaves").open_object(JsonWriter::Shape::Flat);
  for (const auto& [state, count] : sums.agents) json.key(state).number(count);
  json.close();
  json.key("connected_inactive_slaves").number(sums.connected_inactive);
  json.key("frameworks").number(sums.frameworks);
  json.key("tasks").open_object(JsonWriter::Shape::Flat);
  sums.tasks.write_nonzero(json);
  json.close();
  json.key("waiting_tasks").number(sums.waiting);
  write_resources(sums.resources, json.key("resources"));
  write_resources(sums.used, json.key("used_resources"));
  json.close();
}

void write_brief_frameworks(const Page& page, const std::shared_ptr<ClusterSums>& sums) {
  begin_list(page, "frameworks");
  walk_frameworks(page, [&page, sums](const FrameworkRecord& framework) {
    page.json.open_object(JsonWriter::Shape::Flat);
    write_framework_info(page.state.framework(framework, framework.session.valid()), page.json);
    if (page.state.hides_details(framework)) page.json.key("other_team").boolean(true);
    if (const StateCounts* const tasks = sums->by_framework.find(framework.id))
      tasks->write_nonzero(page.json);
    page.json.close();
  });
  end(page);
  begin_list(page, "completed_frameworks");
  walk_completed_frameworks(page, [&page](const MasterHistory::CompletedFramework& ended) {
    if (page.master.frameworks().find(ended.framework.id) != kNoSlot) return;
    page.json.open_object(JsonWriter::Shape::Flat);
    write_framework_info(page.state.framework(ended), page.json);
    page.json.close();
  });
  end(page);
}

}  // namespace

Result<SummaryParts> SummaryParts::of(const HttpRequest& request) {
  const std::string given = request.parameter("show");
  SummaryParts parts{.totals = given.empty()};
  for (std::size_t begin = 0, end = 0; begin < given.size(); begin = end + 1) {
    end = std::min(given.find(',', begin), given.size());
    const std::string name = given.substr(begin, end - begin);
    bool* const part = name == "totals"       ? &parts.totals
                       : name == "slaves"     ? &parts.slaves
                       : name == "frameworks" ? &parts.frameworks
                       : name == "services"   ? &parts.services
                                              : nullptr;
    if (part == nullptr)
      return refuse("show: expected one or more of totals,slaves,frameworks,services");
    *part = true;
  }
  return parts;
}

void write_sums(const Page& page, SummaryParts parts) {
  const auto sums = std::make_shared<ClusterSums>();
  if (parts.slaves) {
    write_recovered_slaves(page);
    begin_list(page, "slaves");
  }
  if (parts.slaves || parts.totals) {
    walk_chosen_agents(page, [&page, sums, parts](const AgentRecord& agent) {
      add_agent_sums(page, agent, parts.slaves, *sums);
    });
  }
  if (parts.slaves) {
    end(page);
    write_unreachable_slaves(page);
  }
  if (parts.totals) {
    walk_frameworks(page, [&page, sums](const FrameworkRecord& framework) {
      add_framework_sums(page, framework.id, sums);
    });
    page.steps.once([&page, sums] { write_cluster_sums(*sums, page.json); });
  }
  if (parts.frameworks) write_brief_frameworks(page, sums);
  if (parts.services) write_discovered_services(page);
}

}  // namespace meseta
