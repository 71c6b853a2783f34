#include "model/workload/job_runner.hpp"

#include <algorithm>
#include <utility>

#include "model/workload/all_offers.hpp"
#include "model/workload/allotted_jobs.hpp"
#include "model/workload/job_demand.hpp"
#include "model/workload/offer_turns.hpp"
#include "model/workload/own_offers.hpp"
#include "model/workload/placement_ledger.hpp"
#include "model/workload/simulated_offer_turns.hpp"
#include "model/workload/single_tasks.hpp"
#include "model/workload/slurm_scheduler.hpp"

namespace meseta {

namespace {

// Estimated end times that differ by at most this much count as equal. Jobs that would ideally
// start at the same time really start a few milliseconds apart, and many jobs have the same
// estimate.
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
      starter_(make_starter()),
      queue_({.backfill = terms_.backfill,
              .fullest_first = options.placer.placement == Placement::BestFit,
              .slack = kEstimateSlack,
              .rules = classes.rules(),
              .blocks = starter_->blocks()},
             needs_of_demands(replay_.demands(), placer())),
      held_(classes),
      collector_(make_collector()) {
  for (const AgentClasses::Class& agents : classes.classes()) {
    class_capacities_.push_back(NodeCapacity::of(agents.info.resources));
  }
}

JobRunner::~JobRunner() = default;

std::unique_ptr<JobRunner::JobStarter> JobRunner::make_starter() {
  if (!terms_.whole) return std::make_unique<SingleTasks>(*this);
  if (terms_.alone) return std::make_unique<OwnOffers>(*this, *terms_.whole);
  return std::make_unique<AllottedJobs>(*this, *terms_.whole);
}

std::unique_ptr<JobRunner::OfferCollector> JobRunner::make_collector() {
  // A demand sent to the master must have at least one shape.
  const bool has_jobs = !replay_.demands().empty();
  if (has_jobs && terms_.on_demand) return std::make_unique<JobDemand>(*this);
  const bool limited = has_jobs && !terms_.limits.empty();
  if (!limited && terms_.turns == 0) return std::make_unique<AllOffers>(*this);
  if (limited && terms_.whole && terms_.alone) {
    return std::make_unique<SimulatedOfferTurns>(*this, static_cast<OwnOffers&>(*starter_));
  }
  return std::make_unique<OfferTurns>(*this, limited);
}

std::string JobRunner::violated() const { return policy_ ? policy_->violated() : ""; }

void JobRunner::offered(std::span<const Offer> offers, Time now, Calls& calls) {
  advance(now);
  collector_->on_offers(offers, calls);
  changed_ = true;
  settle(calls);
}

void JobRunner::rescinded(std::span<const OfferId> offers, Time now, Calls& calls) {
  advance(now);
  for (const OfferId offer : offers) {
    if (const std::optional<std::uint32_t> agent = held_.rescind(offer)) {
      starter_->on_rescinded(*agent);
    }
  }
  changed_ = true;
  settle(calls);
}

void JobRunner::agent_failed(AgentId agent, Time now, Calls& calls) {
  if (!starter_->watches(agent)) return;
  advance(now);
  starter_->on_agent_failed(agent, calls);
  settle(calls);
}

void JobRunner::executor_failed(const ExecutorFailure& failure, Time, Calls&) {
  starter_->on_computer_ended(failure.agent);
}

void JobRunner::allotted(const Allotted& answer, Time now, Calls& calls) {
  advance(now);
  starter_->on_allotted(answer, calls);
  settle(calls);
}

void JobRunner::allotment_preempted(const AllotmentPreempted& message, Time now, Calls& calls) {
  advance(now);
  starter_->on_preempted(message);
  settle(calls);
}

void JobRunner::on_begin() {
  joined_ = starter_->joins_tasks();
  if (joined_) replay_.join_tasks();
  if (terms_.slurm == nullptr) return;
  SlurmScheduler::Options slurm{.policy = *terms_.slurm,
                                .rules = *classes().rules(),
                                .book = census().jobs(options().framework),
                                .start = start(),
                                .backfill = terms_.backfill};
  for (std::size_t of = 0; of < class_capacities_.size(); ++of) {
    slurm.cpus_milli += class_capacities_[of].cpus * classes().classes()[of].count;
  }
  slurm_ = std::make_shared<SlurmScheduler>(slurm);
}

std::uint32_t JobRunner::copies_of(std::uint32_t task) const {
  return joined_ ? replay_.job(replay_.job_of(task)).tasks : 1;
}

void JobRunner::on_session() {
  (void)held_.take_all();
  collector_->on_session();
  idle_since_ = kTimeMax;
  undecided_ = true;
}

LoadFollower::Outlook JobRunner::act(Calls& calls) {
  if (!starter_->catch_up(calls)) {
    return {.waits = !queue_.queued().empty(), .tried = false, .next = now()};
  }
  const auto next_pass = [this] {
    const Duration due = slurm_ ? slurm_->next() : SlurmScheduler::kNever;
    return due == SlurmScheduler::kNever ? kTimeMax : start() + due;
  };
  changed_ = changed_ || next_pass() <= now();
  Time next = collector_->act(calls);
  // If a pass of the Slurm scheduler is overdue, it is waiting for offers and needs no timer.
  const Time pass = next_pass();
  if (pass > now()) next = std::min(next, pass);
  return {.waits = !queue_.queued().empty(),
          .tried = (tried_ && pass == kTimeMax) || !calls.subscribed(),
          .next = std::min(next, starter_->next_end())};
}

// The tasks of a job are submitted consecutively, so the job enters the queue with its last task.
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
  }
  Job& job = jobs_[id];
  if (task + 1 == job.first + tasks_of(job)) enqueue(job);
}

void JobRunner::enqueue(Job& job) {
  if (const std::optional<Obstacle> never = permanent_problem(job.entry)) {
    Why reasons = why(job.entry.need, {});
    reasons.main = never;
    for (ClassObstacle& agents : reasons.obstacles) {
      if (agents.why == Obstacle::NotOffered && never == Obstacle::TooLarge) agents.why = *never;
    }
    return explain_job(job, std::move(reasons));
  }
  if (policy_) job.entry.rank = policy_->rank(replay_.job(job.entry.id));
  job.since = now();
  job.stage = Stage::Queued;
  queue_.add(job.entry);
  if (slurm_) {
    slurm_->add(job.entry, queue_.need(job.entry.need), replay_.job(job.entry.id), now() - start());
  }
  starter_->on_queued();
  collector_->on_queued(job.entry);
  unexplained_.push_back(job.entry.id);
  changed_ = true;
  tried_ = false;
}

void JobRunner::on_withdrawn(std::uint32_t task) {
  Job& job = jobs_[replay_.job_of(task)];
  if (job.stage != Stage::Queued) return;
  queue_.remove(job.entry);
  if (slurm_) slurm_->remove(job.entry.id, now() - start());
  leave_queue(job, Stage::Out);
  changed_ = true;
  tried_ = false;
}

void JobRunner::leave_queue(Job& job, Stage stage) {
  job.stage = stage;
  collector_->on_dequeued(job.entry);
}

void JobRunner::begin_job(Job& job) {
  leave_queue(job, Stage::Running);
  job.live = job.entry.tasks;
  used_ += amounts(job.entry);
  ++running_;
  if (policy_) policy_->started(replay_.job(job.entry.id), now() - job.since);
}

void JobRunner::set_stage(Job& job, Stage stage) {
  if (job.stage == Stage::Ending) --ending_;
  if (stage == Stage::Ending) ++ending_;
  job.stage = stage;
}

void JobRunner::on_ended(std::uint32_t task, AgentId, TaskState state, Calls& calls) {
  Job& job = jobs_[replay_.job_of(task)];
  starter_->on_task_ended(job, task);
  --job.live;
  handle_task_end(job, task, {state, preempted(task)}, calls);
  if (job.live == 0) retire(job);
}

void JobRunner::handle_task_end(Job& job, std::uint32_t task, End how, Calls& calls) {
  const TaskState state = how.state;
  const bool fails = script(task).outcome == TaskScript::Outcome::Fail;
  if (job.stage == Stage::Stopping) {
    // The job is already stopping. The first cause determines whether it is requeued.
  } else if (state == TaskState::Finished || (fails && state == TaskState::Failed)) {
    set_stage(job, Stage::Ending);
  } else {
    set_stage(job, Stage::Stopping);
    job.requeue = is_lost(state) || state == TaskState::Killed;
    job.preempted = how.preempted;
    if (job.preempted) ++job.preemptions;
    if (!slurm_) queue_.stopping(job.entry.id, now());
    starter_->kill(job, calls);
  }
}

void JobRunner::retire(Job& job) {
  const std::uint32_t end = job.first + tasks_of(job);
  set_stage(job, Stage::Out);
  slurm_ ? slurm_->remove(job.entry.id, now() - start()) : queue_.ended(job.entry.id);
  used_ -= amounts(job.entry);
  --running_;
  changed_ = true;
  tried_ = false;
  if (!std::exchange(job.requeue, false)) {
    // The load needs to be told only if other jobs may depend on this job. Dependencies ignore how
    // a job ended, so the state is always Finished.
    for (std::uint32_t other = job.first; replay_.chained() && other < end; ++other) {
      hand_back(other, TaskState::Finished);
    }
    return;
  }
  for (std::uint32_t other = job.first; other < end; ++other) {
    job.preempted ? hand_back_preempted(other) : hand_back(other, TaskState::Lost);
  }
}

bool JobRunner::start_jobs(bool complete, Calls& calls) {
  changed_ = false;
  if (queue_.queued().empty()) return false;
  if (slurm_) {
    if (!complete) return false;
    const Duration due = slurm_->next();
    const std::vector<JobQueue::Start> starts = slurm_->start(held_.agents(), now() - start());
    for (const JobQueue::Start& one : starts) queue_.remove(jobs_[one.job].entry);
    // Record reasons for waiting only if a pass of the Slurm scheduler was due. Before its first
    // pass, a job has not missed a chance to start.
    launch_jobs(starts, due <= now() - start() || due == SlurmScheduler::kNever, calls);
    undecided_ = false;
    tried_ = true;
    return !starts.empty();
  }
  const std::uint32_t first = queue_.queued().begin()->id;
  if (complete && now() >= idle_deadline()) bypassed_job_ = first;
  const bool passing = complete && (terms_.backfill || bypassed_job_ == first);
  const std::vector<JobQueue::Start> starts = queue_.start(held_.agents(), now(), passing);
  launch_jobs(starts, complete, calls);
  return !starts.empty();
}

bool JobRunner::start_only(const JobQueue::Job& job, Calls& calls) {
  const std::optional<JobQueue::Start> start = queue_.start_only(job, held_.agents(), now());
  if (start) launch_jobs({&*start, 1}, false, calls);
  return start.has_value();
}

void JobRunner::launch_jobs(std::span<const JobQueue::Start> starts, bool complete, Calls& calls) {
  for (const JobQueue::Start& start : starts) {
    Job& job = jobs_[start.job];
    begin_job(job);
    starter_->start(job, start.shares);
  }
  // send_starts() uses up the offers, so first use the offers to explain why the remaining jobs
  // wait.
  if (complete) {
    explain_new_waits(true);
    undecided_ = false;
    tried_ = true;
  }
  if (!starts.empty()) starter_->send_starts(calls);
}

void JobRunner::update_undecided() {
  undecided_ = undecided_ || changed_ || now() >= idle_deadline();
}

Time JobRunner::update_idle_timeout() {
  const bool idle = running_ == 0 && !queue_.queued().empty();
  idle_since_ = idle ? std::min(idle_since_, now()) : kTimeMax;
  return undecided_ ? kTimeMax : idle_deadline();
}

Time JobRunner::idle_deadline() const {
  const bool blocked = !slurm_ && !terms_.backfill && idle_since_ != kTimeMax &&
                       !queue_.queued().empty() && bypassed_job_ != queue_.queued().begin()->id;
  return blocked ? idle_since_ + kPatience : kTimeMax;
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

std::optional<Obstacle> JobRunner::permanent_problem(const JobQueue::Job& job) const {
  const Need& need = queue_.need(job.need);
  std::uint64_t of_any_model = 0;
  std::uint64_t usable = 0;
  for (std::uint32_t of = 0; of < class_capacities_.size(); ++of) {
    const std::uint64_t copies = std::uint64_t{class_capacities_[of].copies(need, job.tasks)} *
                                 classes().classes()[of].count;
    of_any_model += copies;
    if (need.accepts(classes().model(of))) usable += copies;
  }
  if (of_any_model < job.tasks) return Obstacle::TooLarge;
  if (usable < job.tasks) return Obstacle::WrongModel;
  if (const PlacementLedger* const rules = classes().rules()) {
    const bool one_each = slurm_ && replay_.job(job.id).accounting.nodes == job.tasks;
    const std::uint32_t each_max = one_each ? 1 : job.tasks;
    std::uint64_t allowed = 0;
    for (std::uint32_t site = 0; site < rules->sites() && allowed < job.tasks; ++site) {
      const std::uint32_t of = rules->class_of(site);
      if (!need.accepts(classes().model(of))) continue;
      allowed +=
          class_capacities_[of].copies(need, std::min(each_max, rules->most(need.kind, site)));
    }
    if (allowed < job.tasks) return Obstacle::RuledOut;
  }
  if (exceeds_limits(job, {})) return Obstacle::QuotaLimit;
  return std::nullopt;
}

void JobRunner::explain_new_waits(bool sees_agents) {
  std::vector<Seen> seen;
  for (const std::uint32_t id : std::exchange(unexplained_, {})) {
    const Job& job = jobs_[id];
    if (job.stage != Stage::Queued) continue;
    seen.clear();
    const std::uint64_t copies = sees_agents ? starter_->inspect_capacity(job.entry, seen) : 0;
    Why reasons = why(job.entry.need, seen);
    if (copies >= job.entry.tasks) reasons.main = Obstacle::HeldBack;
    if (slurm_ ? slurm_->limited(id) : exceeds_limits(job.entry, used_))
      reasons.main = Obstacle::QuotaLimit;
    explain_job(job, std::move(reasons));
  }
}

void JobRunner::explain_job(const Job& job, Why why) {
  const auto shared = std::make_shared<const Why>(std::move(why));
  for (std::uint32_t i = 0; i < tasks_of(job); ++i) explain(job.first + i, shared);
}

}  // namespace meseta
