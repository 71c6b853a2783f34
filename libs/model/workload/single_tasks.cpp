#include "model/workload/single_tasks.hpp"

#include <algorithm>
#include <optional>
#include <utility>

namespace meseta {

// Under a quota limit or with placement rules, the requested shapes can have a lower priority than
// the job. The tasks must then state their priority explicitly.
JobRunner::SingleTasks::SingleTasks(JobRunner& runner) : JobStarter(runner) {
  const bool asks_for_limit = !runner.terms_.on_demand && !runner.terms_.limits.empty();
  names_priority_ = (asks_for_limit || rules() != nullptr) && runner.options().tasks.preemption;
}

void JobRunner::SingleTasks::start(const Job& job, std::span<const JobQueue::Share> shares) {
  const auto priority = names_priority_ ? std::optional(job.entry.priority) : std::nullopt;
  agent_of_.resize(std::max(agent_of_.size(), std::size_t{job.first} + job.entry.tasks));
  std::uint32_t task = job.first;
  for (const JobQueue::Share& share : shares) {
    std::vector<Ref<TaskInfo>>& tasks = unsent_[share.agent];
    for (std::uint32_t i = 0; i < share.tasks; ++i, ++task) {
      agent_of_[task] = share.agent;
      tasks.push_back(
          runner_.launch(task, held().id(share.agent), resources_of(job, share, i), priority));
    }
    held().use(share.agent, need_of(job.entry), share.tasks);
  }
}

void JobRunner::SingleTasks::send_starts(Calls& calls) {
  for (auto& [agent, tasks] : unsent_) {
    calls.accept(launch_on(held().take(agent), std::move(tasks), Duration{}));
  }
  unsent_.clear();
}

void JobRunner::SingleTasks::kill(const Job& job, Calls& calls) {
  for (std::uint32_t i = 0; i < job.entry.tasks; ++i) runner_.kill(job.first + i, calls);
}

void JobRunner::SingleTasks::on_task_ended(const Job& job, std::uint32_t task) {
  held().use(agent_of_[task], need_of(job.entry), -1);
}

}  // namespace meseta
