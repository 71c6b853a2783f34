// SingleTasks is the JobStarter that launches each task of a job individually, as a real framework
// does.
//
// It accepts all offers of one agent in a single call, which contains the tasks of all jobs that
// start on that agent. The agents run the tasks, and status updates report ended tasks and lost
// agents.
#pragma once

#include <cstdint>
#include <map>
#include <span>
#include <vector>

#include "model/workload/job_starter.hpp"

namespace meseta {

class JobRunner::SingleTasks final : public JobStarter {
 public:
  explicit SingleTasks(JobRunner& runner);

  void start(const Job& job, std::span<const JobQueue::Share> shares) override;
  void send_starts(Calls& calls) override;
  void kill(const Job& job, Calls& calls) override;
  void on_task_ended(const Job& job, std::uint32_t task) override;

 private:
  // True if each task must state its priority explicitly. Otherwise the task would get the priority
  // of the shape for which its offer was made.
  bool names_priority_ = false;
  // The tasks that send_starts() will launch, by agent number.
  std::map<std::uint32_t, std::vector<Ref<TaskInfo>>> unsent_;
  // The agent number of each launched task, indexed by task number.
  std::vector<std::uint32_t> agent_of_;
};

}  // namespace meseta
