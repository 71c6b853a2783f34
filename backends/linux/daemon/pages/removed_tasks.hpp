// RemovedTasks are the tasks that a master has removed together with their agents.
//
//     agent is unreachable ------------------> unreachable
//                                                  | it is gone, or reregisters without the task
//                                                  v
//     agent is gone, shut down or unregisters -> ended
//
// The master itself does not keep them, as none of its decisions depends on them.
//  1. A framework has at most kUnreachableMax unreachable tasks. The oldest is forgotten first.
//  2. No two of them have the same name.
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
  std::uint32_t launch = 0;               // See MasterHistory::launch_of().
  std::vector<api::StateChange> changes;  // Never empty.

  [[nodiscard]] TaskState state() const { return changes.back().state; }
};
using SharedRemovedTask = std::shared_ptr<const RemovedTask>;

// CompletedTasks are the latest ended tasks of a framework: those that the master has, and removed
// ones. They are numbered together, in the order in which they ended. It refers to both lists.
class CompletedTasks {
 public:
  struct Numbered {
    std::uint64_t number = 0;
    SharedRemovedTask task;
  };
  struct Entry {
    Ref<TaskInfo> info;  // Null if the task is not remembered.
    TaskState state = TaskState::Finished;
    SharedRemovedTask removed;  // Null if the master has the task.
  };

  // `max` is the limit of each list, and of both together.
  CompletedTasks(const Recent<CompletedTask>& kept, const Recent<Numbered>& removed,
                 std::size_t max)
      : kept_(kept), removed_(removed), max_(max) {}

  // As those of Recent.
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
  static constexpr std::size_t kUnreachableMax = 1'000;  // For each framework.

  struct OfFramework {
    // Tasks on unreachable agents, the oldest first. Some had ended, and were not acknowledged.
    std::map<std::uint64_t, SharedRemovedTask> unreachable;
    std::map<Text, std::uint64_t> keys;  // Of `unreachable`, by name.
    std::uint64_t in_state_unreachable = 0;
    Recent<CompletedTasks::Numbered> ended;
  };

  [[nodiscard]] const OfFramework& of(FrameworkId framework) const;
  // Null if no task on an unreachable agent has this name.
  [[nodiscard]] SharedRemovedTask unreachable(FrameworkId framework, const Text& name) const;
  [[nodiscard]] std::uint64_t in_state_unreachable() const;  // Of all frameworks.
  // Tasks that are added to `unreachable` later have this key or a higher one.
  [[nodiscard]] std::uint64_t next_key() const { return next_key_; }

  void add_unreachable(RemovedTask task);
  // `kept`: the list of the master for its framework.
  void add_ended(RemovedTask task, const Recent<CompletedTask>& kept, std::size_t max);
  void erase_unreachable(FrameworkId framework, const Text& name);
  // Erases the tasks on this unreachable agent, and returns them.
  [[nodiscard]] std::vector<SharedRemovedTask> take_unreachable(AgentId agent);
  void erase(FrameworkId framework);

 private:
  std::map<FrameworkId, OfFramework> frameworks_;
  std::map<std::pair<AgentId, std::uint64_t>, SharedRemovedTask> by_agent_;  // With its key.
  std::uint64_t next_key_ = 0;
};

}  // namespace meseta
