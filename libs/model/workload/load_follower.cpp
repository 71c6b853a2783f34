#include "model/workload/load_follower.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "engine/base/check.hpp"
#include "model/workload/pinning.hpp"
#include "model/workload/placement_ledger.hpp"

namespace meseta {

LoadFollower::LoadFollower(Options options, std::unique_ptr<Load> load, AgentClasses& classes,
                           Census& census)
    : options_(options),
      load_(std::move(load)),
      classes_(classes),
      census_(census),
      placer_(options.placer, load_->demands(), classes) {
  if (options.tasks.preemption) wait_book_ = &census.wait_book(options.framework);
  census_.busy(options_.framework, !load_->exhausted());
}

// A new driver has no session and no alarm, and has not suppressed offers, so that state is reset
// here.
void LoadFollower::started(Time now, Calls& calls) {
  if (!start_) {
    start_ = now;
    on_begin();
    load_->begin(now);
  }
  suppressed_ = false;
  armed_ = kTimeMax;
  disconnected(now, calls);
}

void LoadFollower::subscribed(FrameworkId framework, Time now, Calls& calls) {
  census_.subscribed(options_.framework, framework);
  if (options_.polls_every) next_poll_ = now + *options_.polls_every;
  advance(now);
  on_session();
  settle(calls);
}

void LoadFollower::disconnected(Time now, Calls& calls) {
  next_poll_ = kTimeMax;
  advance(now);
  on_session();
  settle(calls);
}

void LoadFollower::woken(Time now, Calls& calls) {
  armed_ = kTimeMax;
  if (now >= next_poll_) {
    calls.reconcile();
    next_poll_ = next_poll_ + *options_.polls_every;
  }
  advance(now);
  settle(calls);
}

// When the master refuses the framework, it kills the launched tasks without sending status
// updates, so they are counted as lost here.
void LoadFollower::refused(const Text& message, Time now, Calls& calls) {
  now_ = now;
  refused_ = true;
  census_.removed(options_.framework, message);
  while (!live_.empty()) end(live_.back(), TaskState::Lost);
  settle(calls);
}

void LoadFollower::advance(Time now) {
  now_ = now;
  if (!refused_) load_->advance(now, *this);
}

void LoadFollower::settle(Calls& calls) {
  // Pinned tasks of other frameworks must reach their recorded agents first, so this framework
  // takes no offers for a while. It waits briefly even if no runner has registered pinned tasks
  // yet, because a history replay creates each runner only at its first event.
  const AgentClasses::Pins& pins = classes_.pins();
  const Duration patience =
      pins.runners > 0 ? Pinning::kPatienceWithOthers : Pinning::kLookInterval;
  const bool yields = pins.any && now_ < start() + patience;
  Outlook outlook;
  if (yields && !refused_) {
    want_offers(false, false, calls);
    outlook = {.waits = true, .tried = false, .next = now_ + Pinning::kLookInterval};
  } else if (!refused_) {
    outlook = act(calls);
  }
  waits_ = outlook.waits;
  const Time next = refused_ ? kTimeMax : std::min({load_->next(), next_poll_, outlook.next});
  if (next != armed_) {
    armed_ = next;
    next == kTimeMax ? calls.sleep() : calls.wake(next);
  }
  const bool has_work = !refused_ && (!load_->exhausted() || !live_.empty());
  census_.busy(options_.framework, has_work || waits_);
  census_.stuck(options_.framework,
                waits_ && outlook.tried && !has_work && load_->next() == kTimeMax);
}

void LoadFollower::want_offers(bool wanted, bool revive, Calls& calls) {
  if (wanted && (suppressed_ || revive)) calls.revive();
  if (!wanted && !suppressed_) calls.suppress();
  suppressed_ = !wanted;
}

Text LoadFollower::name(std::uint32_t task) const {
  return load_->name(task, tasks_[task].attempt);
}

TaskScript LoadFollower::script(std::uint32_t task) const {
  return load_->script(task, tasks_[task].attempt);
}

void LoadFollower::submit(std::uint32_t task, std::uint32_t demand) {
  if (task >= tasks_.size()) tasks_.resize(std::size_t{task} + 1);
  Task& fresh = tasks_[task];
  CHECK(fresh.phase == Phase::None || fresh.phase == Phase::Ended);
  fresh = {.since = now_,
           .attempt = fresh.phase == Phase::Ended ? fresh.attempt + 1 : 0,
           .demand = demand,
           .phase = Phase::Waiting};
  census_.submitted(options_.framework, copies_of(task));
  if (wait_book_ != nullptr) wait_book_->begin_wait(task, now_, copies_of(task));
  if (census_.follows_tasks()) {
    census_.wished(options_.framework, name(task), Census::Wish::Submitted);
  }
  on_submitted(task, demand);
}

void LoadFollower::withdraw(std::uint32_t task) {
  if (task >= tasks_.size() || tasks_[task].phase != Phase::Waiting) return;
  const Census::Wait wait = wait_of(task, now_, false);
  census_.waited(wait);
  tasks_[task].phase = Phase::Ended;
  tasks_[task].why = nullptr;
  for (std::uint32_t i = 0; i < wait.tasks; ++i) census_.withdrawn(options_.framework, wait.waited);
  if (wait_book_ != nullptr) wait_book_->end_wait(task, now_);
  if (census_.follows_tasks()) {
    census_.wished(options_.framework, wait.task, Census::Wish::Withdrawn);
  }
  on_withdrawn(task);
}

Ref<TaskInfo> LoadFollower::launch(std::uint32_t task, AgentId agent, Ref<Resources> resources,
                                   std::optional<Priority> priority) {
  Task& launched = tasks_[task];
  CHECK(launched.phase == Phase::Waiting);
  if (launched.why) census_.waited(wait_of(task, now_, true));
  launched.why = nullptr;
  launched.phase = Phase::Launched;
  launched.agent = agent;
  launched.slot = static_cast<std::uint32_t>(live_.size());
  live_.push_back(task);
  if (PlacementLedger* const rules = classes_.rules()) {
    rules->add(placer_.kind(launched.demand), rules->site(agent));
  }
  census_.launched(options_.framework, std::max(now_ - launched.since, Duration{}),
                   copies_of(task));
  if (wait_book_ != nullptr) wait_book_->end_wait(task, now_);
  load_->launched(task);
  return options_.tasks.complete(
      {.name = name(task), .agent = agent, .resources = std::move(resources), .priority = priority},
      demands()[launched.demand], script(task));
}

void LoadFollower::hand_back_preempted(std::uint32_t task) {
  if (wait_book_ != nullptr) wait_book_->preempted(task);
  load_->preempted(task, now_, *this);
}

void LoadFollower::kill(std::uint32_t task, Calls& calls) {
  Task& entry = tasks_[task];
  if (entry.phase != Phase::Launched && entry.phase != Phase::Running) return;
  entry.killed = true;
  calls.kill(name(task), entry.agent);
}

void LoadFollower::update(const StatusUpdate& status, Time now, Calls& calls) {
  const auto parsed = load_->parse(status.task);
  if (!parsed || parsed->task >= tasks_.size()) return;
  Task& task = tasks_[parsed->task];
  const bool live = parsed->attempt == task.attempt &&
                    (task.phase == Phase::Launched || task.phase == Phase::Running);
  if (is_terminal(status.state) || is_lost(status.state)) {
    if (!live) return;
    const AgentId agent = task.agent;
    task.preempted = status.reason == StatusReason::ContainerPreempted;
    advance(now);
    end(parsed->task, status.state);
    on_ended(parsed->task, agent, status.state, calls);
    return settle(calls);
  }
  // Kill a task that should not be running. An earlier kill is repeated, because a restarted driver
  // does not know the kills that the previous driver sent.
  if (!live || task.killed) calls.kill(status.task, status.agent);
  if (!live || status.state != TaskState::Running || task.phase == Phase::Running) return;
  task.phase = Phase::Running;
  census_.started(options_.framework, std::max(now - task.since, Duration{}));
}

void LoadFollower::count_starts(std::uint32_t task, std::uint32_t tasks, Duration delay) {
  const std::uint32_t at_once = std::min(tasks, copies_of(task));
  for (std::uint32_t counted = 0; counted < tasks; counted += at_once) {
    census_.started(options_.framework, now_ + delay - tasks_[task].since, at_once);
  }
}

void LoadFollower::count_never_started(std::uint32_t task, std::uint32_t tasks) {
  for (std::uint32_t i = 0; i < tasks; ++i) {
    census_.never_started(options_.framework, std::max(now_ - tasks_[task].since, Duration{}));
  }
}

void LoadFollower::count_ends(TaskState state, std::uint32_t tasks) {
  census_.ended(options_.framework, state, tasks);
}

void LoadFollower::forget(std::uint32_t task) {
  Task& ended = tasks_[task];
  tasks_[live_.back()].slot = ended.slot;
  live_[ended.slot] = live_.back();
  live_.pop_back();
  if (PlacementLedger* const rules = classes_.rules()) {
    rules->remove(placer_.kind(ended.demand), rules->site(ended.agent));
  }
  ended.phase = Phase::Ended;
}

void LoadFollower::end(std::uint32_t task, TaskState state) {
  if (tasks_[task].phase == Phase::Launched && is_lost(state)) count_never_started(task, 1);
  forget(task);
  count_ends(state, copies_of(task));
}

LoadFollower::Why LoadFollower::why(std::uint32_t demand, std::span<const Seen> seen) const {
  const std::vector<AgentClasses::Class>& all = classes_.classes();
  std::vector<std::array<std::uint32_t, kObstacles>> counts(all.size());
  for (const Seen& some : seen) {
    counts[some.agent_class][static_cast<std::size_t>(some.why)] += some.agents;
  }
  Why reasons;
  for (std::uint32_t of = 0; of < all.size(); ++of) {
    std::uint32_t unseen = all[of].count;
    const std::optional<Obstacle> never = placer_.verdict(demand, of);
    if (never) counts[of] = {};
    for (const std::uint32_t agents : counts[of]) unseen -= std::min(unseen, agents);
    counts[of][static_cast<std::size_t>(never.value_or(Obstacle::NotOffered))] += unseen;
    for (std::uint32_t i = 0; i < kObstacles; ++i) {
      if (counts[of][i] > 0)
        reasons.obstacles.push_back({of, static_cast<Obstacle>(i), counts[of][i]});
    }
  }
  return reasons;
}

void LoadFollower::explain(std::uint32_t task, std::shared_ptr<const Why> why) {
  tasks_[task].why = std::move(why);
}

Census::Wait LoadFollower::wait_of(std::uint32_t task, Time until, bool launched) const {
  const Task& waited = tasks_[task];
  Why reasons = waited.why ? *waited.why : why(waited.demand, {});
  return {.framework = options_.framework,
          .task = name(task),
          .waited = std::max(until - waited.since, Duration{}),
          .launched = launched,
          .obstacles = std::move(reasons.obstacles),
          .demand = waited.demand,
          .main = reasons.main,
          .tasks = copies_of(task)};
}

std::vector<Census::Wait> LoadFollower::waiting(Time end) const {
  std::vector<Census::Wait> all;
  for (std::uint32_t task = 0; task < tasks_.size(); ++task) {
    if (tasks_[task].phase == Phase::Waiting) all.push_back(wait_of(task, end, false));
  }
  return all;
}

std::vector<Time> LoadFollower::starting() const {
  std::vector<Time> since;
  for (const std::uint32_t task : live_) {
    if (tasks_[task].phase == Phase::Launched) since.push_back(tasks_[task].since);
  }
  return since;
}

std::vector<Reconcile::Claim> LoadFollower::claims() const {
  std::vector<Reconcile::Claim> live;
  live.reserve(live_.size());
  for (const std::uint32_t task : live_) live.push_back({name(task), tasks_[task].agent});
  return live;
}

std::string LoadFollower::unsettled() const {
  return waits_ ? "its tasks are waiting for free capacity" : "";
}

}  // namespace meseta
