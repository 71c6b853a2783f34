// Views checks, at the end of a trial, that the agents, the master and the frameworks agree on
// which tasks run, and that no framework is still waiting for anything. Frameworks that have ended
// are ignored.
#pragma once

#include <algorithm>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "backends/sim/checkers/service_checker.hpp"
#include "backends/sim/world.hpp"

namespace meseta {

// Pass a Views object to the world as WorldOptions::checker, so that it sees which tasks really
// run.
class Views final : public Checker {
 public:
  void launched(const Run& run, Time) override { live_.insert({run.framework, run.task.name}); }
  void gone(const Run& run, Time) override {
    const auto task = live_.find({run.framework, run.task.name});
    if (task != live_.end()) live_.erase(task);
  }

  // Returns a description of the first disagreement found. Returns an empty string if a master
  // leads, all components agree, and no framework is waiting. A process that is down is treated as
  // knowing no tasks.
  [[nodiscard]] std::string disagreement(const World& world) const {
    if (world.leader() == nullptr) return "no master is the leader";
    std::string found = difference("the master", master_tasks(world));
    if (found.empty()) found = difference("its framework", framework_tasks(world));
    if (!found.empty()) return found;
    std::size_t tasks = 0;
    for (std::uint32_t i = 0; i < world.cast().count(Boot::Role::Agent); ++i) {
      if (world.agent(i) != nullptr) tasks += world.agent(i)->tasks();
    }
    if (tasks != live_.size()) {
      return "the agents have " + std::to_string(tasks) + " tasks in their tables, but " +
             std::to_string(live_.size()) + " are running";
    }
    found = unsettled(world);
    return found.empty() ? unconverged_services(world) : found;
  }

 private:
  using Tasks = std::vector<TaskId>;

  static Tasks master_tasks(const World& world) {
    Tasks known;
    const Master& leading = *world.leader();
    const TaskTable& tasks = leading.task_table();
    for (const Slot agent : leading.agents().ordered()) {
      tasks.for_each(leading.agents()[agent].tasks, [&](Slot slot) {
        known.push_back({leading.frameworks()[tasks[slot].framework].id, tasks[slot].name});
      });
    }
    return known;
  }
  static bool has_ended(const World& world, std::uint32_t framework) {
    const Driver* const driver = world.scheduler(framework);
    return driver != nullptr && driver->ended();
  }
  static Tasks framework_tasks(const World& world) {
    Tasks known;
    for (std::uint32_t i = 0; i < world.cast().count(Boot::Role::Scheduler); ++i) {
      if (has_ended(world, i)) continue;
      for (const Reconcile::Claim& claim : world.cast().claims(i)) {
        known.push_back({world.framework_id(i), claim.task});
      }
    }
    return known;
  }
  static std::string unsettled(const World& world) {
    for (std::uint32_t i = 0; i < world.cast().count(Boot::Role::Scheduler); ++i) {
      if (has_ended(world, i)) continue;
      const std::string what = world.policy(i)->unsettled();
      if (!what.empty())
        return "framework " + world.cast().framework(i)->name.str() + " is still waiting: " + what;
    }
    return "";
  }
  [[nodiscard]] std::string unconverged_services(const World& world) const {
    const auto index = world.cast().services_index();
    if (!index || has_ended(world, *index)) return "";
    std::set<Text> running;
    for (const TaskId& task : live_) {
      if (task.framework == world.framework_id(*index)) running.insert(task.name);
    }
    // A fault that reuses the name of a lost task claims that task and hides it from the services
    // policy. Such tasks are not counted as running.
    std::set<Text> hidden;
    for (const Reconcile::Claim& claim : world.cast().claims(*index)) hidden.insert(claim.task);
    for (const Reconcile::Claim& claim : world.policy(*index)->claims()) hidden.erase(claim.task);
    for (const Text& task : hidden) running.erase(task);
    return unconverged(*world.cast().services(), running);
  }
  [[nodiscard]] std::string difference(const std::string& who, Tasks known) const {
    std::sort(known.begin(), known.end());
    known.erase(std::unique(known.begin(), known.end()), known.end());
    const auto [runs, believed] =
        std::mismatch(live_.begin(), live_.end(), known.begin(), known.end());
    if (runs == live_.end() && believed == known.end()) return "";
    if (believed == known.end() || (runs != live_.end() && *runs < *believed)) {
      return name(*runs) + " runs, but " + who + " does not know about it";
    }
    return name(*believed) + " is not running on any agent, but " + who + " believes it is running";
  }
  static std::string name(const TaskId& task) {
    return "task " + task.name.str() + " of framework " + to_string(task.framework);
  }

  // The tasks that really run. This is a multiset because a framework can reuse the name of a task
  // that it believes lost.
  std::multiset<TaskId> live_;
};

}  // namespace meseta
