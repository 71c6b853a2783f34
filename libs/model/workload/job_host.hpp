// JobHost is where tasks run that no agent sees, see JobRunner::Terms::whole.
//
// It counts what they use, and answers no call. If the computer of a known agent ends, or has
// ended, it sends the framework an ExecutorFailure at once. That is an event like any other, so a
// replay needs no host.
#pragma once

#include <cstdint>
#include <map>
#include <vector>

#include "engine/event/preemption.hpp"
#include "engine/event/task_info.hpp"
#include "engine/event/task_state.hpp"
#include "model/workload/job_pieces.hpp"

namespace meseta {

class JobHost {
 public:
  using Victims = std::map<std::uint32_t, Ref<PreemptionCause>>;  // By their index in the job.

  [[nodiscard]] static std::vector<JobPieces::Span> spans_of(const Victims& victims) {
    std::vector<JobPieces::Span> spans;
    spans.reserve(victims.size());
    for (const auto& [task, cause] : victims) spans.push_back({task, 1});
    return spans;
  }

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
  // These tasks are no longer part of the job. They end in `state` after `delay`.
  virtual void preempt(std::uint32_t job, const Victims& victims, Duration delay,
                       TaskState state) = 0;

 protected:
  ~JobHost() = default;
};

}  // namespace meseta
