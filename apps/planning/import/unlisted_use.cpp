#include "planning/import/unlisted_use.hpp"

#include <string_view>
#include <unordered_map>
#include <utility>

#include "engine/resources/role.hpp"

namespace meseta::planning {

namespace {

struct ListedUse {
  SeenAmounts sum;
  // The part of each role's reservation that no listed task uses.
  std::map<std::string, SeenAmounts> unused;
  std::uint64_t tasks = 0;

  void add(const SeenAmounts& needs, std::string_view role) {
    sum += needs;
    ++tasks;
    if (unused.empty()) return;
    for (SeenAmounts left = needs; !role.empty(); role = parent(role)) {
      const auto found = unused.find(std::string(role));
      if (found != unused.end())
        left = left.above(std::exchange(found->second, found->second.above(left)));
    }
  }
};

// Adds tasks for the agent's unlisted use. Unreserved resources are taken first. A reservation can
// be used only by its own role, so each reserved part becomes a task in that role.
void add_unlisted_tasks(const SeenAgent& agent, const ListedUse& listed,
                        ClusterSnapshot& snapshot) {
  SeenAmounts missing = agent.used.above(listed.sum);
  if (missing == SeenAmounts()) return;
  snapshot.lose(
      "agents use more than their listed tasks; on each agent, the rest becomes one task without "
      "rules",
      agent.name, {Errs::Either, 0, 1});
  const auto take = [&](const std::string& role, const SeenAmounts& room) {
    const SeenAmounts part = missing.above(missing.above(room));
    if (part == SeenAmounts()) return;
    missing = missing.above(part);
    SeenFramework& framework = snapshot.frameworks["~unlisted " + role];
    framework.name = role == kEverybody ? "unlisted" : "unlisted." + role;
    framework.role = role;
    framework.tasks.push_back({.name = "unlisted." + agent.name, .agent = agent.id, .needs = part});
  };
  SeenAmounts open = agent.total.above(listed.sum);
  for (const auto& [role, part] : listed.unused) open = open.above(part);
  take(std::string(kEverybody), open);
  for (const auto& [role, part] : listed.unused) take(role, part);
}

}  // namespace

void add_unlisted_use(ClusterSnapshot& snapshot) {
  std::unordered_map<std::string_view, ListedUse> uses;
  for (const SeenAgent& agent : snapshot.agents) uses[agent.id].unused = agent.reserved;
  for (const auto& [key, framework] : snapshot.frameworks) {
    for (const SeenTask& task : framework.tasks) {
      if (!task.agent.empty()) uses.at(task.agent).add(task.needs, framework.role);
    }
  }
  for (const SeenAgent& agent : snapshot.agents) {
    const ListedUse& listed = uses.at(agent.id);
    if (listed.sum.above(agent.total) != SeenAmounts()) {
      snapshot.lose("agents have less than their tasks need, so some of these wait", agent.name,
                    {Errs::Either, listed.tasks, 1});
    }
    add_unlisted_tasks(agent, listed, snapshot);
  }
}

}  // namespace meseta::planning
