#include "planning/report/gantt_sample.hpp"

#include <algorithm>

namespace meseta::planning {

namespace {

Duration run_time(const TaskRecord& task) { return task.ended - task.started.value_or(task.ended); }
std::size_t bars_of(const TaskRecord& task) { return std::max<std::size_t>(1, task.cpus.size()); }

}  // namespace

void GanttSample::add(const TaskRecord& task) {
  if (!task.started) return;
  ++seen_;
  if (task.agent % stride_ != 0 || run_time(task) <= floor_) return;
  tasks_.push_back(task);
  bars_ += bars_of(task);
  while (bars_ > bars_max_) thin_out();
}

void GanttSample::thin_out() {
  if (agents_ > std::size_t{stride_} * kAgentsMin) {
    stride_ *= 2;
    std::erase_if(tasks_, [&](const TaskRecord& task) { return task.agent % stride_ != 0; });
  } else {
    std::stable_sort(tasks_.begin(), tasks_.end(), [](const TaskRecord& a, const TaskRecord& b) {
      return run_time(a) > run_time(b);
    });
    const std::size_t kept = tasks_.size() * 3 / 4;
    floor_ = run_time(tasks_[kept]);
    tasks_.resize(kept);
  }
  bars_ = 0;
  for (const TaskRecord& task : tasks_) bars_ += bars_of(task);
}

}  // namespace meseta::planning
