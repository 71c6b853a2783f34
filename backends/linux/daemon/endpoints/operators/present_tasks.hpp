// PresentTasks are the tasks that a master has at one instant, copied in steps before that instant.
//
//     note_some() ... note_some()   finish()   take() ... take()
//        the engine runs between    the instant
//
// Tasks that are launched or updated during the copy are read at its end; MasterHistory names the
// updated ones. The master must lead in the same epoch until then.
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
    Ref<TaskInfo> info;  // Null: it had been removed at the instant.
    Uuid status_uuid;
    std::uint32_t launch = 0;
    TaskState state = TaskState::Staging;
    TaskState status_state = TaskState::Staging;
  };
  struct Taken {
    FrameworkId framework;
    Task task;
  };

  // A history serves one of them at a time.
  PresentTasks(const Master& master, MasterHistory& master_history);

  // False: it is time for finish().
  bool note_some();
  void finish();
  // By framework, and in the order of their launch. None after the last.
  [[nodiscard]] std::optional<Taken> take();

 private:
  // Copies at most so many tasks that are newer than those it has. False: there are no more.
  bool note_newer(const FrameworkRecord& framework, std::size_t most);

  struct OfFramework {
    std::deque<Task> tasks;
    std::uint32_t launch = 0;  // The latest that was looked at.
  };

  const Master& master_;
  std::vector<FrameworkId> unread_;
  std::map<FrameworkId, OfFramework> noted_;
  std::shared_ptr<std::set<TaskId>> updated_ = std::make_shared<std::set<TaskId>>();
  Lookup<TaskId, Task> latest_;  // Of `updated_`, at the instant.
};

}  // namespace meseta
