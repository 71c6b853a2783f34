#include "planning/questions/agent_selection.hpp"

#include <fnmatch.h>

#include <algorithm>
#include <map>
#include <set>
#include <unordered_set>
#include <utility>

#include "engine/base/try.hpp"
#include "text/flag_value.hpp"
#include "text/known_names.hpp"

namespace meseta::planning {

namespace {

bool glob_matches(const std::string& pattern, const std::string& name) {
  if (pattern == name) return true;
  return pattern.find_first_of("*?[") != std::string::npos &&
         ::fnmatch(pattern.c_str(), name.c_str(), 0) == 0;
}

bool glob_covers_domain(const std::string& pattern, const std::string& domain) {
  return !domain.empty() && (in_domain(domain, pattern) ||
                             ::fnmatch(pattern.c_str(), domain.c_str(), FNM_LEADING_DIR) == 0);
}

std::vector<std::string> names_of_classes(const Scenario& scenario) {
  std::vector<std::string> names;
  names.reserve(scenario.cluster.size());
  for (const AgentClass& agents : scenario.cluster) names.push_back(agents.name);
  return names;
}

void forget_missing_agents(Scenario& scenario) {
  std::erase_if(scenario.faults, [&](const FaultSpec& fault) {
    return fault.framework.empty() && fault.master.empty() &&
           agents_hit_by(scenario, fault).empty();
  });
  std::unordered_set<std::string> names;
  for (TraceSpec& trace : scenario.traces) {
    for (TraceJob& job : trace.jobs) {
      if (job.agent.empty()) continue;
      if (names.empty()) {
        for (const AgentClass& agents : scenario.cluster) {
          for (std::uint32_t i = 0; i < agents.count; ++i) names.insert(agent_name(agents, i));
        }
      }
      if (!names.contains(job.agent)) job.agent.clear();
    }
  }
}

Result<void> select_domain(const Scenario& scenario, std::string pattern,
                           std::vector<bool>& selected) {
  if (pattern.ends_with('/')) pattern.pop_back();
  std::set<std::string> known;
  bool any = false;
  auto first = selected.begin();
  for (const AgentClass& agents : scenario.cluster) {
    if (agents.count > 0 && !agents.domain.empty()) known.insert(agents.domain);
    if (agents.count > 0 && glob_covers_domain(pattern, agents.domain)) {
      std::fill_n(first, agents.count, any = true);
    }
    first += agents.count;
  }
  if (any) return {};
  return refuse(quoted_value("--domain", pattern) + ": no agent is in this domain" +
                known_names(pattern, {known.begin(), known.end()},
                            "a scenario whose agents have a domain, or --agents"));
}

}  // namespace

std::uint32_t agent_count(const Scenario& scenario) {
  std::uint32_t count = 0;
  for (const AgentClass& agents : scenario.cluster) count += agents.count;
  return count;
}

Result<std::vector<std::uint32_t>> classes_matching(const Scenario& scenario,
                                                    const std::string& pattern) {
  std::vector<std::uint32_t> found;
  for (std::uint32_t i = 0; i < scenario.cluster.size(); ++i) {
    if (glob_matches(pattern, scenario.cluster[i].name)) found.push_back(i);
  }
  if (!found.empty()) return found;
  return refuse(quoted_value("--class", pattern) + ": no agent class has this name" +
                known_names(pattern, names_of_classes(scenario), "a class"));
}

Result<std::vector<bool>> agents_matching(const Scenario& scenario,
                                          const std::vector<std::string>& patterns,
                                          const std::vector<std::string>& domains,
                                          const std::string& flag) {
  std::vector<std::string> names;
  for (const AgentClass& agents : scenario.cluster) {
    for (std::uint32_t i = 0; i < agents.count; ++i) names.push_back(agent_name(agents, i));
  }
  std::vector<bool> selected(names.size());
  for (const std::string& pattern : patterns) {
    const bool plain = pattern.find_first_of("*?[") == std::string::npos;
    bool any = false;
    std::size_t agent = 0;
    for (const AgentClass& agents : scenario.cluster) {
      const bool all = glob_matches(pattern, agents.name);
      for (std::uint32_t i = 0; i < agents.count; ++i, ++agent) {
        if (all || (plain ? pattern == names[agent] : glob_matches(pattern, names[agent]))) {
          selected[agent] = any = true;
        }
      }
    }
    if (any) continue;
    std::vector<std::string> known = names_of_classes(scenario);
    known.insert(known.end(), names.begin(), names.end());
    return refuse(quoted_value(flag, pattern) + ": no agent has this name or class" +
                  known_names(pattern, known, "an agent"));
  }
  for (const std::string& pattern : domains) {
    TRY(select_domain(scenario, pattern, selected));
  }
  return selected;
}

std::vector<std::uint32_t> agents_hit_by(const Scenario& scenario, const FaultSpec& fault) {
  std::vector<std::uint32_t> hit;
  std::uint32_t first = 0;
  for (const AgentClass& agents : scenario.cluster) {
    if (agents.name == fault.agents ||
        (!fault.domain.empty() && in_domain(agents.domain, fault.domain))) {
      for (std::uint32_t i = 0; i < agents.count; ++i) hit.push_back(first + i);
    } else if (const auto one = find_agent(agents, fault.agents)) {
      hit.push_back(first + *one);
    }
    first += agents.count;
  }
  return hit;
}

void move_faults_off(Scenario& scenario, const std::vector<bool>& removed) {
  if (scenario.faults.empty()) return;
  std::set<std::string> named;
  for (const FaultSpec& fault : scenario.faults) named.insert(fault.agents);
  std::map<std::string, std::string> moved;
  // The removed agents that a fault names and that have no substitute yet.
  std::vector<std::string> homeless;
  // The remaining agents that no fault names and that are not yet a substitute.
  std::vector<std::string> spare;
  const auto pair_off = [&](std::size_t homeless_before, std::size_t spare_before) {
    for (; homeless.size() > homeless_before && spare.size() > spare_before;
         homeless.pop_back(), spare.pop_back()) {
      moved[homeless.back()] = spare.back();
    }
  };
  std::size_t agent = 0;
  for (const AgentClass& agents : scenario.cluster) {
    const auto before = std::pair(homeless.size(), spare.size());
    for (std::uint32_t i = 0; i < agents.count; ++i, ++agent) {
      std::string name = agent_name(agents, i);
      if (named.contains(name) != removed[agent] || name == agents.name) continue;
      (removed[agent] ? homeless : spare).push_back(std::move(name));
    }
    pair_off(before.first, before.second);
  }
  pair_off(0, 0);
  for (FaultSpec& fault : scenario.faults) {
    if (const auto found = moved.find(fault.agents); found != moved.end())
      fault.agents = found->second;
  }
}

void remove_agents(Scenario& scenario, const std::vector<bool>& removed) {
  std::size_t agent = 0;
  for (AgentClass& agents : scenario.cluster) {
    std::vector<std::string> kept;
    for (std::uint32_t i = 0; i < agents.count; ++i, ++agent) {
      if (!removed[agent]) kept.push_back(agent_name(agents, i));
    }
    agents.count = static_cast<std::uint32_t>(kept.size());
    agents.agent_names = std::move(kept);
  }
  forget_missing_agents(scenario);
}

void resize_class(Scenario& scenario, std::uint32_t of_class, std::uint32_t count) {
  AgentClass& agents = scenario.cluster[of_class];
  if (count < agents.count) {
    std::vector<bool> removed;
    for (const AgentClass& one : scenario.cluster) {
      for (std::uint32_t i = 0; i < one.count; ++i)
        removed.push_back(&one == &agents && i >= count);
    }
    move_faults_off(scenario, removed);
  }
  const std::uint32_t before = std::exchange(agents.count, count);
  if (count < agents.agent_names.size()) agents.agent_names.resize(count);
  if (count < before) forget_missing_agents(scenario);
}

}  // namespace meseta::planning
