#include "planning/report/job_ledger.hpp"

#include <algorithm>
#include <array>
#include <string>

namespace meseta::planning {

namespace {

// Returns true if the state `one` is more informative than `other`. A job gets the most informative
// state among its tasks. For example, a lost task explains why the other tasks were killed.
bool is_more_informative(TaskRecord::State one, TaskRecord::State other) {
  using enum TaskRecord::State;
  constexpr std::array kOrder{Preempted, Lost,   Error,  Running,   Starting,
                              Pending,   Failed, Killed, Withdrawn, Finished};
  return std::ranges::find(kOrder, one) < std::ranges::find(kOrder, other);
}

void merge_task(TaskRecord& job, const TaskRecord& task) {
  for (std::size_t i = 0; i < Usage::kNames; ++i) job.amounts[i] += task.amounts[i];
  job.agent = std::min(job.agent, task.agent);
  job.submitted = std::min(job.submitted, task.submitted);
  if (task.started && (!job.started || task.started < job.started)) job.started = task.started;
  job.ended = std::max(job.ended, task.ended);
  if (!is_more_informative(task.state, job.state)) return;
  job.state = task.state;
  job.preemption = task.preemption;
}

}  // namespace

void JobLedger::add(const TaskRecord& task, const TraceJob& job, std::uint32_t attempt) {
  if (job.tasks == 1) return closed_(task);
  const auto entry = open_.try_emplace({task.framework, task.job.value_or(0), attempt}).first;
  auto& [record, tasks] = entry->second;
  if (tasks++ == 0) {
    record = task;
    record.name = Text(attempt == 0 ? job.name : job.name + "~" + std::to_string(attempt));
    record.cpus.clear();
  } else {
    merge_task(record, task);
  }
  for (const CpuSpan& span : task.cpus) {
    const std::int64_t first = layout_.agents[task.agent].first_cpu * kCpuMilli;
    record.cpus.push_back({first + span.begin, first + span.end});
  }
  if (tasks < job.tasks) return;
  emit(record);
  open_.erase(entry);
}

void JobLedger::finish() {
  for (auto& [key, attempt] : open_) emit(attempt.record);
  open_.clear();
}

void JobLedger::emit(TaskRecord& record) const {
  std::sort(record.cpus.begin(), record.cpus.end(),
            [](CpuSpan a, CpuSpan b) { return a.begin < b.begin; });
  for (CpuSpan& span : record.cpus) {
    const std::int64_t first = layout_.agents[record.agent].first_cpu * kCpuMilli;
    span = {span.begin - first, span.end - first};
  }
  closed_(record);
}

}  // namespace meseta::planning
