// PresentTasks is a snapshot of the master's current tasks. The tasks are copied in small steps so
// that the master is not blocked, but the result reflects a single instant: the call of finish().
//
//     copy_batch() ... copy_batch()     finish()       take() ... take()
//     the engine runs in between        the snapshot
//
// finish() reads the tasks that were launched or updated during the copy. MasterHistory records
// which tasks were updated. The master must remain the leader in the same epoch until finish() has
// been called.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <vector>

#include "backends/linux/daemon/pages/master_history.hpp"

namespace meseta {

class PresentTasks {
 public:
  struct Task {
    // The task's description. Null if the task had been removed by the time of the snapshot.
    Ref<TaskInfo> info;
    Uuid status_uuid;
    std::uint32_t launch = 0;
    TaskState state = TaskState::Staging;
    TaskState status_state = TaskState::Staging;
  };
  struct Item {
    FrameworkId framework;
    Task task;
  };

  // Starts a snapshot. A MasterHistory can record updates for only one PresentTasks at a time.
  PresentTasks(const Master& master, MasterHistory& master_history);

  // Copies the next batch of tasks. Returns false when nothing is left to copy, and finish() should
  // be called.
  bool copy_batch();
  void finish();
  // Removes and returns the next task of the snapshot, ordered by framework and then by launch.
  // Returns nullopt after the last task.
  [[nodiscard]] std::optional<Item> take();

 private:
  // Copies up to `most` tasks of the framework that were launched after the tasks already copied.
  // Returns true if more tasks remain.
  bool copy_newer(const FrameworkRecord& framework, std::size_t most);

  struct FrameworkTasks {
    std::deque<Task> tasks;
    // The launch number (generation) of the newest task that has been examined.
    std::uint32_t launch = 0;
  };

  const Master& master_;
  std::vector<FrameworkId> unread_;
  std::map<FrameworkId, FrameworkTasks> copied_;
  std::shared_ptr<std::set<TaskId>> updated_ = std::make_shared<std::set<TaskId>>();
  Lookup<TaskId, Task> latest_;  // The state of each task in `updated_` at the time of finish().
};

}  // namespace meseta
