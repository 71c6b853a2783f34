#include "model/reader/every_agent.hpp"

#include <algorithm>
#include <map>
#include <numeric>

#include "engine/base/lookup.hpp"
#include "model/components/scenario_rule_index.hpp"

namespace meseta {

namespace {

// Finds the agents that each rule set allows, and records which agents are new. It indexes only the
// rule sets with `every_agent`, because an imported cluster has many other rule sets.
struct AgentTasks {
  explicit AgentTasks(const Scenario& scenario, std::vector<placement::Rules> rules)
      : few{.cluster = scenario.cluster, .rules = std::move(rules)},
        names(few),
        rule_index(rule_index_of(layout_of(few))) {
    for (const AgentClass& agents : scenario.cluster) {
      for (std::uint32_t i = 0; i < agents.count; ++i) {
        is_new.insert(Text(agent_name(agents, i)), i >= agents.agent_names.size());
      }
    }
    for (const TraceSpec& trace : scenario.traces) {
      for (const TraceJob& job : trace.jobs) {
        if (bool* const fresh = is_new.find(Text(job.agent))) *fresh = false;
      }
    }
  }

  [[nodiscard]] std::vector<std::string> allowed_agents(std::uint32_t kind) const {
    std::vector<std::string> found;
    for (std::uint32_t i = 0; i < rule_index.layout().agents.size(); ++i) {
      if (rule_index.tasks_max(kind, i) > 0) found.push_back(rule_index.layout().agents[i].name);
    }
    return found;
  }

  Scenario few;
  KindNames names;
  placement::RuleIndex rule_index;
  Lookup<Text, bool> is_new;
};

// Inserts `jobs` at the front of the trace and of `load`, and adjusts all job indices. The jobs
// belong at the front because they are submitted at time 0.
void prepend_jobs(const std::vector<TraceJob>& jobs, TraceLoad& load, Scenario& scenario) {
  const auto shift = static_cast<std::uint32_t>(jobs.size());
  std::vector<TraceJob>& all = scenario.traces[load.trace].jobs;
  all.insert(all.begin(), jobs.begin(), jobs.end());
  for (TraceJob& job : all) {
    for (std::uint32_t& before : job.after) before += shift;
  }
  for (FrameworkSpec& framework : scenario.frameworks) {
    if (!framework.trace || framework.trace->trace != load.trace) continue;
    for (std::uint32_t& job : framework.trace->jobs) job += shift;
  }
  load.jobs.insert(load.jobs.begin(), shift, 0);
  std::iota(load.jobs.begin(), load.jobs.begin() + shift, 0U);
}

void follow_in_trace(const AgentTasks& tasks, FrameworkSpec& framework, Scenario& scenario) {
  const std::vector<TraceJob>& all = scenario.traces[framework.trace->trace].jobs;
  std::map<std::uint32_t, const TraceJob*> firsts;
  std::erase_if(framework.trace->jobs, [&](std::uint32_t index) {
    const TraceJob& job = all[index];
    const std::uint32_t kind = tasks.names.kind(framework, job.rules);
    if (kind == 0 || job.agent.empty() || job.submit > Duration{}) return false;
    firsts.emplace(kind, &job);
    return !tasks.is_new.contains(Text(job.agent));
  });
  std::vector<TraceJob> added;
  for (const auto& [kind, first] : firsts) {
    for (const std::string& agent : tasks.allowed_agents(kind)) {
      if (!*tasks.is_new.find(Text(agent))) continue;
      TraceJob& copy = added.emplace_back(*first);
      constexpr std::size_t kNamePartMax = 160;
      copy.name = first->name.substr(0, kNamePartMax) + "-on-" + agent;
      copy.agent = agent;
    }
  }
  if (!added.empty()) prepend_jobs(added, *framework.trace, scenario);
}

}  // namespace

void follow_agents(Scenario& scenario) {
  std::vector<placement::Rules> rules;
  for (const placement::Rules& one : scenario.rules) {
    if (one.every_agent) rules.push_back(one);
  }
  if (rules.empty()) return;
  const AgentTasks tasks(scenario, std::move(rules));
  for (FrameworkSpec& framework : scenario.frameworks) {
    if (framework.trace) follow_in_trace(tasks, framework, scenario);
    if (!framework.service) continue;
    const std::uint32_t kind = tasks.names.kind(framework, framework.service->task.rules);
    if (kind == 0) continue;
    std::uint32_t& instances = framework.service->instances;
    instances = std::min(instances, static_cast<std::uint32_t>(tasks.allowed_agents(kind).size()));
  }
}

}  // namespace meseta
