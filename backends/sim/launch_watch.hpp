// LaunchWatch is an observer of the tasks that a launcher runs.
//
//     launched --------------------- ended, gone      the task ended
//     launched ------------------- gone               its computer or process ended
#pragma once

#include "backends/sim/links.hpp"
#include "engine/event/info.hpp"
#include "engine/event/task_state.hpp"

namespace meseta {

class LaunchWatch {
 public:
  // Describes one task to the observer. A Run is valid only during the call that receives it.
  struct Run {
    Place place;   // The computer on which the task runs.
    NodeId agent;  // The agent process that launched the task.
    FrameworkId framework;
    const TaskInfo& task;
    bool starts = true;  // True if the task starts, false if its launch fails.
    // The time at which the task starts, if it does. This can be later than the call of launched().
    Time started = {};
    // The number of tasks that this Run represents. It is greater than 1 only in ended(), and only
    // with WorldOptions::joins_tasks.
    std::uint32_t copies = 1;
  };

  LaunchWatch() = default;
  LaunchWatch(const LaunchWatch&) = delete;
  LaunchWatch& operator=(const LaunchWatch&) = delete;
  virtual ~LaunchWatch() = default;

  // Called when a task is launched. The task holds its resources from this moment, even if it
  // starts later.
  virtual void launched(const Run& /*run*/, Time /*now*/) {}
  // Called when a task ends. `state` is the state that is reported: Finished, Failed or Killed.
  virtual void ended(const Run& /*run*/, TaskState /*state*/, Time /*now*/) {}
  // Called when a task has released its resources.
  virtual void gone(const Run& /*run*/, Time /*now*/) {}
};

}  // namespace meseta
