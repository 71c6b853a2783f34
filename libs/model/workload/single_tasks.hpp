// SingleTasks is the JobStarter that launches each task of a job, as a real framework does.
//
// It accepts the offers of each agent in one call, with the tasks of all jobs that start there.
// Agents run the tasks, and updates tell of their ends and of lost agents.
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
  // A task that names no priority would get that of the shape in whose offer it is launched.
  bool names_priority_ = false;
  std::map<std::uint32_t, std::vector<Ref<TaskInfo>>> unsent_;  // By agent.
  std::vector<std::uint32_t> agent_of_;                         // By task, once it is launched.
};

}  // namespace meseta
