// TaskChanges is when the tasks of a process's agents reached their states, for a master that is
// elected after they have ended.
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
  static constexpr std::size_t kTasksMax = 10'000;  // The latest ones are remembered.

  // The agent sends this update.
  void note(NodeId agent, const StatusUpdate& status);
  // Those of the latest task with this id. Valid until the next update.
  [[nodiscard]] std::span<const api::StateChange> of(NodeId agent, const TaskId& task) const;
  // Adds the changes to the tasks of a registration, the oldest first.
  void add_to(NodeId agent, std::vector<CompletedTask>& completed) const;

 private:
  using Key = std::pair<NodeId, TaskId>;
  struct KeyHash : LookupHash {
    std::size_t operator()(const Key& key) const {
      return LookupHash()(key.first) ^ LookupHash()(key.second);
    }
  };

  Lookup<Key, std::vector<api::StateChange>, KeyHash> tasks_;
  std::deque<Key> order_;  // In which `tasks_` forgets them.
};

}  // namespace meseta
