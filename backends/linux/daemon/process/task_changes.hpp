// TaskChanges records when the tasks of this process's agents reached each of their states. A
// master that is elected after a task has ended gets these times when the agent registers.
#pragma once

#include <cstddef>
#include <deque>
#include <span>
#include <utility>
#include <vector>

#include "api/state_changes.hpp"
#include "engine/base/lookup.hpp"
#include "engine/event/info.hpp"
#include "engine/event/registration_messages.hpp"

namespace meseta {

class TaskChanges {
 public:
  // The maximum number of tasks that are remembered. The oldest are forgotten first.
  static constexpr std::size_t kTasksMax = 10'000;

  // Records a status update that `agent` sends.
  void record(NodeId agent, const StatusUpdate& status);
  // Returns the state changes of the latest task with this id. The span is valid until the next
  // call of record().
  [[nodiscard]] std::span<const api::StateChange> of(NodeId agent, const TaskId& task) const;
  // Adds the recorded state changes to the completed tasks in an agent's registration. `completed`
  // must be ordered from oldest to newest.
  void add_to(NodeId agent, std::vector<CompletedTask>& completed) const;

 private:
  using Key = std::pair<NodeId, TaskId>;
  struct KeyHash : LookupHash {
    std::size_t operator()(const Key& key) const {
      return LookupHash()(key.first) ^ LookupHash()(key.second);
    }
  };

  Lookup<Key, std::vector<api::StateChange>, KeyHash> tasks_;
  std::deque<Key> order_;  // The keys of `tasks_`, in the order in which they will be removed.
};

}  // namespace meseta
