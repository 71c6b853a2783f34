// RemovedTasks are the tasks that a master has removed together with their agents.
//
//     agent is marked unreachable --------------> unreachable
//                                                     | the agent is marked gone,
//                                                     v or reregisters without the task
//     agent is gone, shut down or unregisters --> ended
//
// The engine's Master does not keep these tasks, because none of its decisions depends on them.
//  1. A framework has at most kUnreachableMax unreachable tasks. The oldest is forgotten first.
//  2. No two unreachable tasks of a framework have the same name.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <utility>
#include <vector>

#include "api/state_changes.hpp"
#include "engine/base/recent.hpp"
#include "engine/event/registration_messages.hpp"

namespace meseta {

struct RemovedTask {
  FrameworkId framework;
  AgentId agent;
  Ref<TaskInfo> info;
  std::uint32_t launch = 0;  // The task's launch number; see MasterHistory::launch_of().
  // The task's state changes, the oldest first. The list is never empty.
  std::vector<api::StateChange> changes;

  [[nodiscard]] TaskState state() const { return changes.back().state; }
};
using SharedRemovedTask = std::shared_ptr<const RemovedTask>;

// CompletedTasks is a combined view of a framework's most recently ended tasks: the completed tasks
// that the master keeps, and the tasks that were removed with their agents. The tasks of both lists
// share one numbering, in the order in which they ended. The view only references the lists, which
// must outlive it.
class CompletedTasks {
 public:
  struct Numbered {
    std::uint64_t number = 0;
    SharedRemovedTask task;
  };
  struct Entry {
    Ref<TaskInfo> info;  // The task's description. Null if the task has been forgotten.
    TaskState state = TaskState::Finished;
    // The record of a task that was removed with its agent. Null if the task is from the master's
    // own list.
    SharedRemovedTask removed;
  };

  // `max` is the maximum size of each of the two lists, and also of the combined view.
  CompletedTasks(const Recent<CompletedTask>& kept, const Recent<Numbered>& removed,
                 std::size_t max)
      : kept_(kept), removed_(removed), max_(max) {}

  // These work like the functions of Recent: added() counts all tasks that were ever added, size()
  // counts the tasks that are still remembered, and nth() returns the task with a given sequence
  // number.
  [[nodiscard]] std::uint64_t added() const { return kept_.added() + removed_.added(); }
  [[nodiscard]] std::size_t size() const { return added() < max_ ? added() : max_; }
  [[nodiscard]] Entry nth(std::uint64_t number) const;

 private:
  const Recent<CompletedTask>& kept_;
  const Recent<Numbered>& removed_;
  std::size_t max_;
};

class RemovedTasks {
 public:
  // The maximum number of unreachable tasks that are kept for each framework.
  static constexpr std::size_t kUnreachableMax = 1'000;

  struct FrameworkTasks {
    // The tasks on unreachable agents, keyed by a sequence number, the oldest first. They include
    // tasks that had ended but whose last update was not acknowledged.
    std::map<std::uint64_t, SharedRemovedTask> unreachable;
    // Maps the name of each task in `unreachable` to its key there.
    std::map<Text, std::uint64_t> keys;
    std::uint64_t in_state_unreachable = 0;
    Recent<CompletedTasks::Numbered> ended;
  };

  [[nodiscard]] const FrameworkTasks& of(FrameworkId framework) const;
  // Returns the framework's task with this name on an unreachable agent, or null if there is none.
  [[nodiscard]] SharedRemovedTask unreachable(FrameworkId framework, const Text& name) const;
  // Returns the number of tasks in the state TASK_UNREACHABLE, over all frameworks.
  [[nodiscard]] std::uint64_t in_state_unreachable() const;
  // Returns the key that the next unreachable task will get. Later tasks get higher keys.
  [[nodiscard]] std::uint64_t next_key() const { return next_key_; }

  void add_unreachable(RemovedTask task);
  // Adds a task that has ended. `kept` is the master's own list of completed tasks for the task's
  // framework, which is needed to number the task.
  void add_ended(RemovedTask task, const Recent<CompletedTask>& kept, std::size_t max);
  void erase_unreachable(FrameworkId framework, const Text& name);
  // Erases the tasks on this unreachable agent, and returns them.
  [[nodiscard]] std::vector<SharedRemovedTask> take_unreachable(AgentId agent);
  void erase(FrameworkId framework);

 private:
  std::map<FrameworkId, FrameworkTasks> frameworks_;
  // An index of all unreachable tasks, by their agent and their key in FrameworkTasks::unreachable.
  std::map<std::pair<AgentId, std::uint64_t>, SharedRemovedTask> by_agent_;
  std::uint64_t next_key_ = 0;
};

}  // namespace meseta
