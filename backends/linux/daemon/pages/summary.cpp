#include <map>
#include <memory>

#include "backends/linux/daemon/pages/walks.hpp"

namespace meseta {

namespace {

struct FrameworkSummary {
  StateCounts tasks;
  std::vector<AgentId> agents;
};

struct AgentSummary {
  StateCounts tasks;
  std::vector<FrameworkId> frameworks;
};

struct TaskSummaries {
  std::map<AgentId, AgentSummary> agents;
  std::map<FrameworkId, FrameworkSummary> frameworks;

  // Counts one task. All tasks of one framework must be added consecutively.
  void add(const ShownTask& task) {
    const FrameworkId id = task.framework.id;
    AgentSummary& agent = agents[task.info.agent];
    FrameworkSummary& framework = frameworks[id];
    agent.tasks.add(task.state);
    framework.tasks.add(task.state);
    if (!agent.frameworks.empty() && agent.frameworks.back() == id) return;
    agent.frameworks.push_back(id);
    framework.agents.push_back(task.info.agent);
  }
};

void write_ids(const Page& page, std::string_view key, const std::vector<FrameworkId>& ids) {
  page.json.key(key).open_array(JsonWriter::Shape::Flat);
  for (const FrameworkId id : ids) page.json.text(name_of(page, id));
  page.json.close();
}

void write_ids(const Page& page, std::string_view key, const std::vector<AgentId>& ids) {
  page.json.key(key).open_array(JsonWriter::Shape::Flat);
  for (const AgentId id : ids) page.json.text(to_string(id));
  page.json.close();
}

void write_agent_summary(const Page& page, const AgentRecord& agent, const AgentSummary& summary) {
  JsonWriter& json = page.json;
  json.open_object();
  write_slave_fields(page, agent, false);
  summary.tasks.write(json);
  write_ids(page, "framework_ids", summary.frameworks);
  json.close();
}

void write_owner(const Page& page, const FrameworkRecord& framework,
                 const FrameworkSummary& summary) {
  JsonWriter& json = page.json;
  json.open_object();
  write_framework_summary(page.state.framework(framework, framework.session.valid()), json);
  if (page.state.hides_details(framework)) json.key("other_team").boolean(true);
  summary.tasks.write(json);
  write_ids(page, "slave_ids", summary.agents);
  json.close();
}

}  // namespace

void write_summary(const Page& page) {
  const auto summary = std::make_shared<TaskSummaries>();
  const VisitTask add = [summary](const ShownTask& task) { summary->add(task); };
  walk_frameworks(page, [&page, add](const FrameworkRecord& framework) {
    walk_tasks(page, framework.id, add);
    walk_unreachable(page, framework.id, add);
    walk_completed(page, framework.id, add);
  });
  begin_list(page, "slaves");
  walk_agents(page, [&page, summary](const AgentRecord& agent) {
    if (is_listed(agent)) write_agent_summary(page, agent, summary->agents[agent.id]);
  });
  end(page);
  begin_list(page, "frameworks");
  walk_frameworks(page, [&page, summary](const FrameworkRecord& framework) {
    write_owner(page, framework, summary->frameworks[framework.id]);
  });
  end(page);
}

}  // namespace meseta
