// JobHost is where tasks run that no master sees, see JobRunner::Terms::whole.
//
// It counts what they use, and answers no call. If the computer of a known agent ends, or has
// ended, it sends the framework an ExecutorFailure at once. That is an event like any other, so a
// replay needs no host.
#pragma once

#include <cstdint>
#include <vector>

#include "engine/event/task_info.hpp"
#include "model/workload/job_pieces.hpp"

namespace meseta {

class JobHost {
 public:
  JobHost() = default;
  JobHost(const JobHost&) = delete;
  JobHost& operator=(const JobHost&) = delete;

  // Whether one task can stand for all tasks of its job.
  [[nodiscard]] virtual bool joins_tasks() const = 0;
  // Jobs can run on the agent with this number from now on, also if it was lost.
  virtual void meet(std::uint32_t agent, AgentId id) = 0;
  // Its tasks end, and none starts there until it is met again.
  virtual void lose(std::uint32_t agent) = 0;
  // The tasks start after `delay`, and follow their script. There is only one if they are joined.
  virtual void run(std::uint32_t job, const JobPieces& pieces, std::vector<Ref<TaskInfo>> tasks,
                   Duration delay) = 0;
  // They are killed after `delay`. They must not end by themselves until then.
  virtual void kill(std::uint32_t job, Duration delay) = 0;

 protected:
  ~JobHost() = default;
};

}  // namespace meseta
