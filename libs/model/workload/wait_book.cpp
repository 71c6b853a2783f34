#include "model/workload/wait_book.hpp"

#include <algorithm>

namespace meseta {

void WaitBook::begin_wait(std::uint32_t task, Time now, std::uint32_t copies) {
  if (task >= tasks_.size()) tasks_.resize(std::size_t{task} + 1);
  tasks_[task].since = now;
  tasks_[task].copies = copies;
  tasks_[task].waits = true;
}

void WaitBook::end_wait(std::uint32_t task, Time now) {
  Task& entry = tasks_[task];
  const Duration wait = std::max(now - entry.since, Duration{});
  if (entry.preempted) pairs_.push_back({entry.waited, wait, entry.copies});
  entry = {.waited = entry.preempted ? entry.waited + wait : wait};
}

std::vector<WaitBook::Pair> WaitBook::pairs(Time end) const {
  std::vector<Pair> all = pairs_;
  for (const Task& task : tasks_) {
    if (!task.waits || !task.preempted) continue;
    all.push_back({task.waited, std::max(end - task.since, Duration{}), task.copies});
  }
  return all;
}

}  // namespace meseta
