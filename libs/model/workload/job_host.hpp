// JobHost runs simulated tasks that are never sent to an agent. See JobRunner::Terms::whole.
//
// The host accounts for the resources that these tasks use, and sends no replies. If the machine of
// an agent that the host knows goes down, or is already down, the host immediately sends the
// framework an ExecutorFailure. That message is recorded like any other event, so a history replay
// needs no host.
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
  // The cause of preemption for each preempted task, keyed by the task's index in its job.
  using Victims = std::map<std::uint32_t, Ref<PreemptionCause>>;

  [[nodiscard]] static std::vector<JobPieces::Span> spans_of(const Victims& victims) {
    std::vector<JobPieces::Span> spans;
    spans.reserve(victims.size());
    for (const auto& [task, cause] : victims) spans.push_back({task, 1});
    return spans;
  }

  JobHost() = default;
  JobHost(const JobHost&) = delete;
  JobHost& operator=(const JobHost&) = delete;

  // Returns true if a single TaskInfo may stand for all tasks of its job. Such tasks are called
  // "joined".
  [[nodiscard]] virtual bool joins_tasks() const = 0;
  // Registers the agent under the number `agent`, so that jobs can run on it. This also works for
  // an agent that was lost before.
  virtual void add_agent(std::uint32_t agent, AgentId id) = 0;
  // Ends all tasks on the agent. No task starts there until add_agent() is called for the agent
  // again.
  virtual void lose_agent(std::uint32_t agent) = 0;
  // Starts the job's tasks after `delay`. Each task then follows its TaskScript. If joins_tasks()
  // is true, `tasks` has one element, which stands for all tasks.
  virtual void run(std::uint32_t job, const JobPieces& pieces, std::vector<Ref<TaskInfo>> tasks,
                   Duration delay) = 0;
  // Kills the job's tasks after `delay`. The tasks must not end by themselves before that time.
  virtual void kill(std::uint32_t job, Duration delay) = 0;
  // Removes the `victims` from the job. They end in `state` after `delay`.
  virtual void preempt(std::uint32_t job, const Victims& victims, Duration delay,
                       TaskState state) = 0;

 protected:
  ~JobHost() = default;
};

}  // namespace meseta
