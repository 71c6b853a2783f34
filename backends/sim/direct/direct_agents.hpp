// DirectAgents is what all agents and their launchers do with tasks in the direct simulation.
//
//     launch        started                    end          remove
//       |--start------|-------- duration -------|--update-----|
//
// Tasks behave as in SimLauncher, and the checkers and Usage see the same. The tasks of one call
// start together, and share all that they have in common. So a task takes 16 bytes, and 8 in
// TaskEnds. A task that is removed early keeps its slot until that entry is due.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <utility>
#include <vector>

#include "backends/sim/checkers/checkers.hpp"
#include "backends/sim/direct/direct_steps.hpp"
#include "backends/sim/direct/task_ends.hpp"
#include "backends/sim/latency.hpp"
#include "engine/base/roster.hpp"
#include "engine/base/slots.hpp"
#include "model/results/usage.hpp"

namespace meseta {

// Whether two tasks differ in nothing but name, agent and script.
[[nodiscard]] inline bool are_alike(const TaskInfo& a, const TaskInfo& b) {
  return a.resources.same(b.resources) && a.kill_grace == b.kill_grace &&
         a.priority == b.priority && a.away.same(b.away) && a.role == b.role && a.user == b.user &&
         a.command == b.command && a.executor.same(b.executor) && a.supervision.same(b.supervision);
}

class DirectAgents {
 public:
  // Tasks that are alike, and were launched together.
  struct Group {
    Ref<TaskInfo> like;  // Of one task that is alike.
    Time started;
    AgentId agent;
    NodeId node;
    Place place;
    std::uint32_t framework = 0;  // Its index in the scenario.
    std::uint32_t tasks = 0;
  };
  static constexpr unsigned kGroupBits = 26;
  struct Task {
    Text name;                     // Empty if it was removed.
    std::uint32_t generation = 0;  // Changes when it is removed.
    std::uint32_t group : kGroupBits = 0;
    bool recorded : 1 = false;  // The master has a record of it.
    bool awaited : 1 = false;   // TaskEnds has its slot.
    bool fails : 1 = false;     // If it ends by itself.
    bool obeys : 1 = false;     // When it is killed, it does not take its grace period.
    bool killed : 1 = false;
    bool over : 1 = false;  // It has ended, but the master does not know that.
  };
  static_assert(sizeof(Task) == 16);

  struct Launch {
    NodeId agent;
    std::uint32_t framework = 0;
    FrameworkId id;
    Duration delay;  // In addition to the latencies and the time to start.
    bool recorded = false;
  };

  // `steps`, `usage` and `checkers` must outlive this.
  DirectAgents(DirectSteps& steps, Usage& usage, Checkers& checkers, const Choices& choices,
               const Distribution& latency, std::uint32_t frameworks);

  // An agent's process starts at a place; its computer ends. `lost` gets each of its tasks.
  void join(NodeId agent, Place place);
  void vanish(NodeId agent, Time now, const std::function<void(const Task&)>& lost);
  [[nodiscard]] bool up(NodeId agent) const {
    return agent.value < agents_.size() && agents_[agent.value].up;
  }

  // The master sends these tasks now. Returns when they start.
  Time launch(const Launch& launch, std::span<const Ref<TaskInfo>> tasks, Time now);
  // Adds a step for its death. Without `grace` the task has its own.
  void kill(DirectTaskId id, std::optional<Duration> grace, Time now);
  // When the next task ends by itself, and that task. It may have been removed.
  [[nodiscard]] Time next_end() const { return ends_.next(); }
  [[nodiscard]] std::optional<DirectTaskId> take_end();
  void end(Task& task, TaskState state, Time now);
  void remove(DirectTaskId id);

  // Null if the task was removed.
  [[nodiscard]] Task* find(DirectTaskId id) {
    Task& task = tasks_[id.slot];
    return task.generation == id.generation ? &task : nullptr;
  }
  [[nodiscard]] std::optional<DirectTaskId> find(NodeId agent, FrameworkId framework,
                                                 const Text& name);
  [[nodiscard]] const Group& group_of(const Task& task) const { return groups_[task.group]; }
  // The number of tasks that were launched, and not removed.
  [[nodiscard]] std::uint32_t tasks_of(std::uint32_t framework) const {
    return frameworks_[framework].tasks;
  }

  // The task that will probably end after so many others, or null. For prefetching only.
  [[nodiscard]] const Task* ahead(std::size_t others) const {
    const std::optional<std::uint32_t> slot = ends_.ahead(others);
    return slot ? &tasks_[*slot] : nullptr;
  }
  void prefetch(NodeId agent) const { checkers_.prefetch(agents_[agent.value].place); }
  void prefetch(const Group& group) const {
    group.like.prefetch();
    checkers_.prefetch(group.place);
    usage_.prefetch(frameworks_[group.framework].id);
  }

 private:
  static constexpr std::uint32_t kNoTask = (1U << kGroupBits) - 1;

  struct Agent {
    Place place;
    bool up = false;
    std::uint32_t messages = 0;  // From the master. They name its choices.
  };
  struct Framework {
    FrameworkId id;
    std::uint32_t tasks = 0;
    Ref<TaskInfo> like;  // Of its latest group. The next shares it, if it can.
  };

  [[nodiscard]] Duration round_trip(const Agent& agent) const;
  void add_task(const Launch& launch, Slot group, const TaskInfo& info, Time now);
  [[nodiscard]] LaunchWatch::Run run_of(const Task& task);
  void stop(const LaunchWatch::Run& run, Time now);
  void free_slot(std::uint32_t slot) { tasks_[slot].group = std::exchange(free_, slot) & kNoTask; }
  [[nodiscard]] Roster& roster_of(NodeId agent);
  [[nodiscard]] auto lives() const {
    return
        [this](Roster::Entry entry) { return tasks_[entry.slot].generation == entry.generation; };
  }

  DirectSteps& steps_;
  Usage& usage_;
  Checkers& checkers_;
  Latency latency_;
  Latency start_;
  Latency kill_latency_;
  Pages<Task> tasks_;
  std::uint32_t free_ = kNoTask;  // The first free slot. The `group` of each names the next.
  Slots<Group> groups_;
  TaskEnds ends_;
  std::vector<Agent> agents_;  // By node.
  // The tasks of each agent. Most runs never ask, so it is empty until the first kill or loss.
  std::vector<Roster> rosters_;
  std::vector<Framework> frameworks_;
  TaskInfo shown_;  // What checkers get of a task that ends: its name, agent and resources.
};

}  // namespace meseta
