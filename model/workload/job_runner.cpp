#include "model/workload/job_runner.hpp"

#include <algorithm>
#include <utility>

#include "engine/demand/validation.hpp"
#include "model/workload/agent_blocks.hpp"
#include "model/workload/rule_book.hpp"
#include "model/workload/whole_jobs.hpp"

namespace meseta {

namespace {

// Jobs that start at the same time on paper do so some milliseconds apart, and many jobs have the
// same estimate.
constexpr Duration kEstimateSlack = milliseconds(100);

std::vector<Need> needs_of_demands(const std::vector<Demand>& demands, const Placer& placer) {
  std::vector<Need> needs;
  needs.reserve(demands.size());
  for (std::uint32_t i = 0; i < demands.size(); ++i) {
    needs.emplace_back(Need::of(demands[i])).kind = placer.kind(i);
  }
  return needs;
}

}  // namespace

JobRunner::JobRunner(Options options, Terms terms, std::unique_ptr<TraceReplay> load,
                     std::unique_ptr<JobPolicy> policy, AgentClasses& classes, Census& census)
    : LoadFollower(options, std::move(load), classes, census),
      terms_(std::move(terms)),
      replay_(static_cast<TraceReplay&>(own_load())),
      policy_(std::move(policy)),
      blocks_(terms_.alone ? std::make_shared<AgentBlocks>() : nullptr),
      queue_({.backfill = terms_.backfill,
              .fullest_first = options.placer.placement == Placement::BestFit,
              .slack = kEstimateSlack,
              .rules = classes.rules(),
              .blocks = blocks_.get()},
             needs_of_demands(replay_.demands(), placer())),
      held_(classes) {
  for (const AgentClasses::Class& agents : classes.classes()) {
    class_rooms_.push_back(NodeCapacity::of(agents.info.resources));
  }
  if (replay_.demands().empty()) return;
  if (terms_.on_demand) {
    job_request_ = std::make_unique<Requests>(terms_.role, kOfferCopiesMax, replay_.demands());
  }
  if (terms_.on_demand || terms_.limits.empty()) return;
  terms_.turns = std::max(terms_.turns, 1U);
  if (blocks_) return;
  // It gives back most of what it asks for, so no task must end for that.
  shapes_ = replay_.demands();
  for (Demand& shape : shapes_) {
    if (options.tasks.preemption) shape.priority = kPriorityMin;
  }
  requests_ = std::make_unique<Requests>(terms_.role, kOfferCopiesMax, shapes_);
  if (classes.rules() != nullptr) requests_->obey(*classes.rules(), placer(), true);
}

std::string JobRunner::violated() const { return policy_ ? policy_->violated() : ""; }

// The tasks of a job are submitted one after the other.
void JobRunner::on_submitted(std::uint32_t task, std::uint32_t demand) {
  const std::uint32_t id = replay_.job_of(task);
  if (id == jobs_.size()) {
    const TraceJob& recorded = replay_.job(id);
    jobs_.push_back(
        {.entry = {.id = id,
                   .need = demand,
                   .tasks = recorded.tasks,
                   .estimate = recorded.duration && recorded.estimate ? recorded.estimate
                                                                      : recorded.duration,
                   .priority = options().tasks.priority_of(demands()[demand])},
         .first = task});
    agent_of_.resize(std::size_t{task} + replay_.tasks_of(recorded));
  }
  Job& job = jobs_[id];
  if (task + 1 == job.first + tasks_of(job)) enqueue(job);
}

void JobRunner::enqueue(Job& job) {
  if (const std::optional<Obstacle> never = hopeless(job.entry)) {
    Why made = why(job.entry.need, {});
    made.main = never;
    for (ClassObstacle& agents : made.obstacles) {
      if (agents.why == Obstacle::NotOffered && never == Obstacle::TooLarge) agents.why = *never;
    }
    return explain_job(job, std::move(made));
  }
  if (policy_) job.entry.rank = policy_->rank(replay_.job(job.entry.id));
  job.since = now();
  job.stage = Stage::Queued;
  first_try_ = first_try_ || queue_.waiting().empty();
  queue_.add(job.entry);
  await_host();
  unexplained_.push_back(job.entry.id);
  for (std::uint32_t i = 0; requests_ && i < job.entry.tasks; ++i) {
    requests_->submitted(job.entry.need);
  }
  changed_ = true;
  tried_ = false;
}

void JobRunner::on_withdrawn(std::uint32_t task) {
  Job& job = jobs_[replay_.job_of(task)];
  if (job.stage != Stage::Queued) return;
  queue_.remove(job.entry);
  leave_queue(job, Stage::Out);
  changed_ = true;
  tried_ = false;
}

void JobRunner::leave_queue(Job& job, Stage stage) {
  job.stage = stage;
  set_aside_.erase(job.entry.id);
  for (std::uint32_t i = 0; requests_ && i < job.entry.tasks; ++i) {
    requests_->withdrawn(job.entry.need);
  }
}

void JobRunner::set_stage(Job& job, Stage stage) {
  if (job.stage == Stage::Ending) --ending_;
  if (stage == Stage::Ending) ++ending_;
  job.stage = stage;
}

void JobRunner::on_ended(std::uint32_t task, AgentId, TaskState state, Calls& calls) {
  Job& job = jobs_[replay_.job_of(task)];
  held_.use(agent_of_[task], queue_.need(job.entry.need), -1);
  --job.live;
  follow_end(job, task, {state, preempted(task)}, calls);
  if (job.live == 0) retire(job);
}

void JobRunner::follow_end(Job& job, std::uint32_t task, End how, Calls& calls) {
  const TaskState state = how.state;
  const bool fails = script(task).outcome == TaskScript::Outcome::Fail;
  if (job.stage == Stage::Stopping) {
    // The first cause decides what becomes of the job.
  } else if (state == TaskState::Finished || (fails && state == TaskState::Failed)) {
    set_stage(job, Stage::Ending);
  } else {
    set_stage(job, Stage::Stopping);
    job.requeue = is_lost(state) || state == TaskState::Killed;
    job.preempted = how.preempted;
    if (job.preempted) ++job.preemptions;
    queue_.stopping(job.entry.id, now());
    if (whole_) return kill_whole(job, calls);
    for (std::uint32_t i = 0; i < tasks_of(job); ++i) kill(job.first + i, calls);
  }
}

void JobRunner::retire(Job& job) {
  const std::uint32_t end = job.first + tasks_of(job);
  set_stage(job, Stage::Out);
  queue_.ended(job.entry.id);
  used_ -= amounts(job.entry);
  --running_;
  changed_ = true;
  tried_ = false;
  if (!std::exchange(job.requeue, false)) {
    // Only jobs that wait for this one need to know. They do not ask how it ended.
    for (std::uint32_t other = job.first; replay_.chained() && other < end; ++other) {
      hand_back(other, TaskState::Finished);
    }
    return;
  }
  for (std::uint32_t other = job.first; other < end; ++other) {
    job.preempted ? hand_back_preempted(other) : hand_back(other, TaskState::Lost);
  }
}

Quantities JobRunner::amounts(const JobQueue::Job& job) const {
  const Need& need = queue_.need(job.need);
  Quantities all;
  all.add(KnownName::Cpus, {need.cpus * job.tasks});
  all.add(KnownName::Mem, {need.mem * job.tasks});
  all.add(KnownName::Disk, {need.disk * job.tasks});
  all.add(KnownName::Gpus, {std::int64_t{need.cards} * need.card_milli * job.tasks});
  return all;
}

bool JobRunner::exceeds_limits(const JobQueue::Job& job, const Quantities& used) const {
  if (terms_.limits.empty()) return false;
  const Quantities wanted = amounts(job) + used;
  return terms_.limits.cap(wanted) != wanted;
}

std::optional<Obstacle> JobRunner::hopeless(const JobQueue::Job& job) const {
  const Need& need = queue_.need(job.need);
  std::uint64_t of_any_model = 0;
  std::uint64_t usable = 0;
  for (std::uint32_t of = 0; of < class_rooms_.size(); ++of) {
    const std::uint64_t copies =
        std::uint64_t{class_rooms_[of].copies(need, job.tasks)} * classes().classes()[of].count;
    of_any_model += copies;
    if (need.accepts(classes().model(of))) usable += copies;
  }
  if (of_any_model < job.tasks) return Obstacle::TooLarge;
  if (usable < job.tasks) return Obstacle::WrongModel;
  if (const RuleBook* const rules = classes().rules()) {
    std::uint64_t allowed = 0;
    for (std::uint32_t site = 0; site < rules->sites() && allowed < job.tasks; ++site) {
      const std::uint32_t of = rules->class_of(site);
      if (!need.accepts(classes().model(of))) continue;
      allowed += class_rooms_[of].copies(need, std::min(job.tasks, rules->most(need.kind, site)));
    }
    if (allowed < job.tasks) return Obstacle::RuledOut;
  }
  if (exceeds_limits(job, {})) return Obstacle::QuotaLimit;
  return std::nullopt;
}

// Returns the number of tasks that fit.
std::uint64_t JobRunner::look_at_offers(const JobQueue::Job& job, std::vector<Seen>& seen) {
  // The offers for one job do not show what agents lack.
  const auto agents = job_request_ ? std::span<JobQueue::Agent>() : held_.agents();
  const Need& need = queue_.need(job.need);
  std::uint64_t copies = 0;
  for (std::uint32_t agent = 0; agent < agents.size(); ++agent) {
    if (!held_.has(agent) || !need.accepts(agents[agent].model)) continue;
    const JobQueue::Agent& on = agents[agent];
    const std::uint32_t room = on.free.copies(need, job.tasks);
    std::uint32_t most = room;
    if (const RuleBook* const rules = classes().rules()) {
      most = rules->allows(need.kind, on.site) ? rules->most(need.kind, on.site) : 0;
    }
    copies += std::min(room, most);
    seen.push_back({held_.agent_class(agent), most < room ? Obstacle::Rule : on.free.lack(need)});
  }
  return copies;
}

void JobRunner::explain_new_waits() {
  std::vector<Seen> seen;
  for (const std::uint32_t id : std::exchange(unexplained_, {})) {
    const Job& job = jobs_[id];
    if (job.stage != Stage::Queued) continue;
    seen.clear();
    const std::uint64_t copies =
        blocks_ ? look_at_blocks(job.entry, seen) : look_at_offers(job.entry, seen);
    Why made = why(job.entry.need, seen);
    if (copies >= job.entry.tasks) made.main = Obstacle::HeldBack;
    if (exceeds_limits(job.entry, used_)) made.main = Obstacle::QuotaLimit;
    explain_job(job, std::move(made));
  }
}

void JobRunner::explain_job(const Job& job, Why why) {
  const auto shared = std::make_shared<const Why>(std::move(why));
  for (std::uint32_t i = 0; i < tasks_of(job); ++i) explain(job.first + i, shared);
}

bool JobRunner::start_jobs(bool complete, Calls& calls) {
  changed_ = false;
  if (queue_.waiting().empty()) return false;
  const std::uint32_t first = queue_.waiting().front().id;
  if (complete && now() >= end_of_patience()) passed_ = first;
  const bool passing = complete && (terms_.backfill || passed_ == first);
  const std::vector<JobQueue::Start> starts = queue_.start(held_.agents(), now(), passing);
  launch_jobs(starts, complete, calls);
  return !starts.empty();
}

void JobRunner::launch_jobs(std::span<const JobQueue::Start> starts, bool complete, Calls& calls) {
  std::map<std::uint32_t, std::vector<Ref<TaskInfo>>> by_agent;
  std::vector<Placed> placed;
  for (const JobQueue::Start& start : starts) {
    Job& job = jobs_[start.job];
    begin_job(job);
    if (blocks_) {
      run_whole(place_whole(job, start.shares));
    } else if (whole_) {
      placed.push_back(place_whole(job, start.shares));
    } else {
      launch_tasks(start, by_agent);
    }
  }
  if (complete) {
    explain_new_waits();
    undecided_ = false;
    tried_ = true;
  }
  ask_for_room(std::move(placed), calls);
  for (auto& [agent, tasks] : by_agent) {
    calls.accept(launch_on(held_.take(agent), std::move(tasks), Duration{}));
  }
}

Ref<Resources> JobRunner::resources_of(const Job& job, const JobQueue::Share& share,
                                       std::uint32_t nth) {
  const Ref<Resources>& plain = placer().resources(job.entry.need);
  return share.cards.empty() ? plain : with_cards(*plain, share.cards[nth]);
}

void JobRunner::begin_job(Job& job) {
  leave_queue(job, Stage::Running);
  job.live = tasks_of(job);
  used_ += amounts(job.entry);
  ++running_;
  if (policy_) policy_->started(replay_.job(job.entry.id), now() - job.since);
}

void JobRunner::launch_tasks(const JobQueue::Start& start,
                             std::map<std::uint32_t, std::vector<Ref<TaskInfo>>>& by_agent) {
  const Job& job = jobs_[start.job];
  // A task that names no priority would get that of the shape in whose offer it is launched.
  const bool shapes_differ =
      (requests_ || classes().rules() != nullptr) && options().tasks.preemption;
  const auto priority = shapes_differ ? std::optional(job.entry.priority) : std::nullopt;
  std::uint32_t task = job.first;
  for (const JobQueue::Share& share : start.shares) {
    std::vector<Ref<TaskInfo>>& tasks = by_agent[share.agent];
    for (std::uint32_t i = 0; i < share.tasks; ++i, ++task) {
      agent_of_[task] = share.agent;
      tasks.push_back(launch(task, held_.id(share.agent), resources_of(job, share, i), priority));
    }
    held_.use(share.agent, queue_.need(job.entry.need), share.tasks);
  }
}

}  // namespace meseta
