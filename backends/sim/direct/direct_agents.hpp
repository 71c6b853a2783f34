// DirectAgents simulates what all agents and their launchers do with tasks in the direct simulation
// (`detail: placement`).
//
//     launch        started                    end          remove
//       |--start------|-------- duration -------|--update-----|
//
// Tasks behave as in SimLauncher, and the checkers and Usage receive the same calls. The tasks of
// one launch call start together, and their common data are stored once, in a Group. So each task
// takes only 16 bytes here and 8 bytes in TaskEnds. A task that is removed early keeps its slot
// until its entry in TaskEnds is due.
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

// Returns true if two tasks differ at most in their name, their agent and their script.
[[nodiscard]] inline bool are_alike(const TaskInfo& a, const TaskInfo& b) {
  return a.resources.same(b.resources) && a.kill_grace == b.kill_grace &&
         a.priority == b.priority && a.away.same(b.away) && a.role == b.role && a.user == b.user &&
         a.command == b.command && a.executor.same(b.executor) && a.supervision.same(b.supervision);
}

class DirectAgents {
 public:
  // The common data of tasks that were launched together and are alike (see are_alike()).
  struct Group {
    // The TaskInfo of some task that is alike, which stands for all tasks of the group.
    Ref<TaskInfo> prototype;
    Time started;
    AgentId agent;
    NodeId node;
    Place place;
    std::uint32_t framework = 0;  // The index of the tasks' framework in the scenario.
    std::uint32_t tasks = 0;
  };
  static constexpr unsigned kGroupBits = 26;
  struct Task {
    Text name;                     // Empty once the task is removed.
    std::uint32_t generation = 0;  // Incremented when the task is removed.
    std::uint32_t group : kGroupBits = 0;
    bool recorded : 1 = false;  // True if the master has a record of the task.
    bool awaited : 1 = false;   // True while TaskEnds has an entry for this slot.
    bool fails : 1 = false;     // True if the task fails when it ends by itself.
    bool stops_promptly : 1 =
        false;  // True if a kill ends the task without using up its grace period.
    bool killed : 1 = false;
    bool over : 1 = false;  // True if the task has ended, but the master does not know that yet.
  };
  static_assert(sizeof(Task) == 16);

  struct Launch {
    NodeId agent;
    std::uint32_t framework = 0;
    FrameworkId id;
    // A delay of the start, in addition to the network latencies and the normal start time.
    Duration delay;
    bool recorded = false;
  };

  // `steps`, `usage` and `checkers` must outlive this object.
  DirectAgents(DirectSteps& steps, Usage& usage, Checkers& checkers, const Choices& choices,
               const Distribution& latency, std::uint32_t frameworks);

  // join() is called when an agent process starts at a place. vanish() is called when the agent's
  // computer ends. It calls `lost` for each task of the agent and removes the task.
  void join(NodeId agent, Place place);
  void vanish(NodeId agent, Time now, const std::function<void(const Task&)>& lost);
  [[nodiscard]] bool up(NodeId agent) const {
    return agent.value < agents_.size() && agents_[agent.value].up;
  }

  // Launches tasks that the master sends to an agent now. Returns the time at which they start.
  Time launch(const Launch& launch, std::span<const Ref<TaskInfo>> tasks, Time now);
  // Schedules the step in which the killed task ends. If `grace` is empty, the task's own grace
  // period applies.
  void kill(DirectTaskId id, std::optional<Duration> grace, Time now);
  // next_end() returns the earliest time at which a task ends by itself. take_end() removes that
  // entry and returns its task, or nothing if the task has been removed in the meantime.
  [[nodiscard]] Time next_end() const { return ends_.next(); }
  [[nodiscard]] std::optional<DirectTaskId> take_end();
  void end(Task& task, TaskState state, Time now);
  void remove(DirectTaskId id);

  // Returns the task with this id, or null if the task was removed.
  [[nodiscard]] Task* find(DirectTaskId id) {
    Task& task = tasks_[id.slot];
    return task.generation == id.generation ? &task : nullptr;
  }
  [[nodiscard]] std::optional<DirectTaskId> find(NodeId agent, FrameworkId framework,
                                                 const Text& name);
  [[nodiscard]] const Group& group_of(const Task& task) const { return groups_[task.group]; }
  // Returns the number of the framework's tasks that were launched and are not removed yet.
  [[nodiscard]] std::uint32_t tasks_of(std::uint32_t framework) const {
    return frameworks_[framework].tasks;
  }

  // Returns the task that will probably end after `others` other tasks have ended, or null. The
  // result is only a guess, for prefetching.
  [[nodiscard]] const Task* peek_end(std::size_t others) const {
    const std::optional<std::uint32_t> slot = ends_.peek(others);
    return slot ? &tasks_[*slot] : nullptr;
  }
  void prefetch(NodeId agent) const { checkers_.prefetch(agents_[agent.value].place); }
  void prefetch(const Group& group) const {
    group.prototype.prefetch();
    checkers_.prefetch(group.place);
    usage_.prefetch(frameworks_[group.framework].id);
  }

 private:
  static constexpr std::uint32_t kNoTask = (1U << kGroupBits) - 1;

  struct Agent {
    Place place;
    bool up = false;
    // The number of messages from the master so far. It identifies the random draws for each
    // message.
    std::uint32_t messages = 0;
  };
  struct Framework {
    FrameworkId id;
    std::uint32_t tasks = 0;
    // The TaskInfo of the framework's latest group. The next group shares it if its tasks are
    // alike.
    Ref<TaskInfo> prototype;
  };

  [[nodiscard]] Duration round_trip(const Agent& agent) const;
  void add_task(const Launch& launch, Slot group, const TaskInfo& info, Time now);
  [[nodiscard]] LaunchWatch::Run run_of(const Task& task);
  void stop(const LaunchWatch::Run& run, Time now);
  void free_slot(std::uint32_t slot) { tasks_[slot].group = std::exchange(free_, slot) & kNoTask; }
  [[nodiscard]] Roster& roster_of(NodeId agent);
  [[nodiscard]] auto is_live() const {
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
  // The head of the list of free slots. In a free slot, the field `group` holds the next free slot.
  std::uint32_t free_ = kNoTask;
  Slots<Group> groups_;
  TaskEnds ends_;
  std::vector<Agent> agents_;  // Indexed by node id.
  // The tasks of each agent, indexed by node id. Most runs never need these lists, so they are
  // built only at the first kill or the first loss of an agent.
  std::vector<Roster> rosters_;
  std::vector<Framework> frameworks_;
  // A reusable TaskInfo that is passed to the checkers when a task ends. Only its name, agent and
  // resources are set.
  TaskInfo scratch_info_;
};

}  // namespace meseta
