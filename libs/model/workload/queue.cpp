// This file has the part of Runner that manages the waiting tasks.
#include <algorithm>
#include <utility>

#include "engine/base/check.hpp"
#include "engine/base/vectors.hpp"
#include "model/workload/runner.hpp"

namespace meseta {

void RunnerTasks::add_up_to(std::uint32_t task) {
  for (; size_ <= task; ++size_) {
    if (size_ % kPageSize == 0)
      pages_.emplace_back().tasks.reserve(size_ > 0 ? kPageSize : std::min(expected_, kPageSize));
    pages_.back().tasks.emplace_back();
  }
}

void RunnerTasks::forget(std::uint32_t task) {
  Page& page = pages_[task / kPageSize];
  if (++page.forgotten == kPageSize) discard(page.tasks);
}

void Runner::submit(std::uint32_t task, std::uint32_t demand) {
  tasks_.add_up_to(task);
  Task& fresh = tasks_[task];
  CHECK(fresh.phase == Phase::None || fresh.phase == Phase::Over);
  Queue& queue = queues_[demand];
  if (fresh.phase == Phase::Over) ++fresh.attempt;
  fresh.since = now_;
  fresh.agent = 0;
  fresh.demand = demand & (kDemandsMax - 1);
  fresh.phase = Phase::Waiting;
  fresh.previous = queue.last;
  fresh.next = kNone;
  const bool first = queue.first == kNone;
  (first ? queue.first : tasks_[queue.last].next) = task;
  queue.last = task;
  census_.submitted(options_.framework);
  if (waits_ != nullptr) waits_->begin_wait(task, now_);
  if (census_.follows_tasks()) {
    census_.wished(options_.framework, load_->name(task, fresh.attempt), Census::Wish::Submitted);
  }
  if (queue.never_fits) return;
  ++waiting_;
  if (requests_) requests_->submitted(demand);
  if (!first) return;
  revive_ = true;
  show_first(demand);
  reasons_.begin(demand);
}

bool Runner::is_waiting(std::uint32_t task) const {
  const Task* const known = tasks_.find(task);
  return known != nullptr && known->phase == Phase::Waiting;
}

void Runner::withdraw(std::uint32_t task) {
  if (!is_waiting(task)) return;
  report_wait(task, false);
  const std::uint32_t demand = tasks_[task].demand;
  if (requests_ && !queues_[demand].never_fits) requests_->withdrawn(demand);
  unlink(task);
  tasks_[task].phase = Phase::Over;
  census_.withdrawn(options_.framework, now_ - tasks_[task].since);
  if (census_.follows_tasks()) {
    census_.wished(options_.framework, load_->name(task, tasks_[task].attempt),
                   Census::Wish::Withdrawn);
  }
}

void Runner::unlink(std::uint32_t task) {
  if (waits_ != nullptr) waits_->end_wait(task, now_);
  const Task& gone = tasks_[task];
  Queue& queue = queues_[gone.demand];
  (gone.previous == kNone ? queue.first : tasks_[gone.previous].next) = gone.next;
  (gone.next == kNone ? queue.last : tasks_[gone.next].previous) = gone.previous;
  if (queue.never_fits) return;
  --waiting_;
  if (gone.previous == kNone) show_first(gone.demand);
  if (queue.first == kNone) reasons_.end(gone.demand);
}

void Runner::show_first(std::uint32_t demand) {
  const std::uint32_t first = queues_[demand].first;
  if (first == kNone) return turns_.set(demand, std::nullopt);
  const DemandTurns::Turn turn{tasks_[first].since, first, queues_[demand].priority};
  requests_ ? requests_->set_first(demand, turn) : turns_.set(demand, turn);
}

// Tasks that no agent can ever run are not counted. If the master has refused the framework, there
// is nothing to report, because no more tasks will be launched.
std::string Runner::unsettled() const {
  return waiting_ == 0 || refused_
             ? ""
             : std::to_string(waiting_) + " of its tasks are waiting for free capacity";
}

void Runner::report_wait(std::uint32_t task, bool launched) {
  if (!options_.explain_waits || waits_reported_ >= options_.waits_told_max) return;
  ++waits_reported_;
  const Task& waited = tasks_[task];
  census_.waited({.framework = options_.framework,
                  .task = load_->name(task, waited.attempt),
                  .waited = now_ - waited.since,
                  .launched = launched,
                  .obstacles = reasons_.told(waited.demand),
                  .demand = waited.demand});
}

std::vector<Runner::Waiting> Runner::waiting() const {
  std::vector<Waiting> all;
  std::vector<std::optional<ClassObstacles>> of(queues_.size());
  for (std::uint32_t task = 0; task < tasks_.size(); ++task) {
    if (!is_waiting(task)) continue;
    const Task& waits = tasks_[task];
    if (!of[waits.demand]) of[waits.demand] = reasons_.obstacles(waits.demand);
    all.push_back({.task = load_->name(task, waits.attempt),
                   .demand = waits.demand,
                   .since = waits.since,
                   .hopeless = queues_[waits.demand].never_fits,
                   .obstacles = *of[waits.demand]});
  }
  return all;
}

std::vector<Time> Runner::starting() const {
  std::vector<Time> since;
  for (std::uint32_t task = first_live_; task != kNone; task = tasks_[task].next) {
    if (tasks_[task].phase == Phase::Launched) since.push_back(tasks_[task].since);
  }
  return since;
}

}  // namespace meseta
