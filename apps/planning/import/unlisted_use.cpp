#include "planning/import/unlisted_use.hpp"

#include <string_view>
#include <unordered_map>
#include <utility>

#include "engine/resources/role.hpp"

namespace meseta::planning {

namespace {

struct ListedUse {
  SnapshotAmounts sum;
  // The part of each role's reservation that no listed task uses.
  std::map<std::string, SnapshotAmounts> unused;
  std::uint64_t tasks = 0;

  void add(const SnapshotAmounts& needs, std::string_view role) {
    sum += needs;
    ++tasks;
    if (unused.empty()) return;
    for (SnapshotAmounts left = needs; !role.empty(); role = parent(role)) {
      const auto found = unused.find(std::string(role));
      if (found != unused.end())
        left = left.excess_over(std::exchange(found->second, found->second.excess_over(left)));
    }
  }
};

// Adds tasks for the agent's unlisted use. Unreserved resources are taken first. A reservation can
// be used only by its own role, so each reserved part becomes a task in that role.
void add_unlisted_tasks(const SnapshotAgent& agent, const ListedUse& listed,
                        ClusterSnapshot& snapshot) {
  SnapshotAmounts missing = agent.used.excess_over(listed.sum);
  if (missing == SnapshotAmounts()) return;
  snapshot.add_loss(
      "agents use more than their listed tasks; on each agent, the rest becomes one task without "
      "rules",
      agent.name, {Errs::Either, 0, 1});
  const auto take = [&](const std::string& role, const SnapshotAmounts& available) {
    const SnapshotAmounts part = missing.excess_over(missing.excess_over(available));
    if (part == SnapshotAmounts()) return;
    missing = missing.excess_over(part);
    SnapshotFramework& framework = snapshot.frameworks["~unlisted " + role];
    framework.name = role == kEverybody ? "unlisted" : "unlisted." + role;
    framework.role = role;
    framework.tasks.push_back({.name = "unlisted." + agent.name, .agent = agent.id, .needs = part});
  };
  SnapshotAmounts open = agent.total.excess_over(listed.sum);
  for (const auto& [role, part] : listed.unused) open = open.excess_over(part);
  take(std::string(kEverybody), open);
  for (const auto& [role, part] : listed.unused) take(role, part);
}

}  // namespace

void add_unlisted_use(ClusterSnapshot& snapshot) {
  std::unordered_map<std::string_view, ListedUse> uses;
  for (const SnapshotAgent& agent : snapshot.agents) uses[agent.id].unused = agent.reserved;
  for (const auto& [key, framework] : snapshot.frameworks) {
    for (const SnapshotTask& task : framework.tasks) {
      if (!task.agent.empty()) uses.at(task.agent).add(task.needs, framework.role);
    }
  }
  for (const SnapshotAgent& agent : snapshot.agents) {
    const ListedUse& listed = uses.at(agent.id);
    if (listed.sum.excess_over(agent.total) != SnapshotAmounts()) {
      snapshot.add_loss(
          "agents have fewer resources than their tasks need, so some of those tasks wait",
          agent.name, {Errs::Either, listed.tasks, 1});
    }
    add_unlisted_tasks(agent, listed, snapshot);
  }
}

}  // namespace meseta::planning
