#include "model/workload/slurm_scheduler.hpp"

#include <algorithm>
#include <tuple>
#include <utility>

#include "model/workload/placement_ledger.hpp"

namespace meseta {

namespace {

// The interval at which Slurm checks for work.
constexpr Duration kSlurmTick = seconds(1);

template <class Named>
const Named* listed_as(const std::vector<Named>& all, std::string_view name) {
  const auto found = std::ranges::find_if(all, [&](const Named& one) { return one.name == name; });
  return found == all.end() ? nullptr : &*found;
}

template <class Ranked>
double part_of_highest(const std::vector<Ranked>& all, const Ranked* one) {
  if (one == nullptr || one->priority == 0) return 0;
  return static_cast<double>(one->priority) /
         std::ranges::max_element(all, {}, &Ranked::priority)->priority;
}

// Returns the first time at or after `from` that differs from `beat` by a whole number of
// intervals.
Duration next_tick(Duration beat, Duration interval, Duration from) {
  return from + ((beat - from) % interval + interval) % interval;
}

}  // namespace

SlurmScheduler::SlurmScheduler(const Options& options)
    : options_(options),
      policy_(options.policy),
      tree_(policy_),
      nodes_(policy_, options.rules),
      period_began_(policy_.first_calc % policy_.calc_period - policy_.calc_period),
      last_main_pass_(Duration{} - policy_.batch_sched_delay) {
  for (const SlurmPolicy::Reservation& one : policy_.reservations)
    reservation_edges_.insert({one.from, one.to});
}

void SlurmScheduler::add(const JobQueue::Job& entry, const Need& need, const TraceJob& recorded,
                         Duration now) {
  advance(now);
  const JobAccounting& of = recorded.accounting;
  const bool reserved = is_reservation_valid(of.reservation);
  Job& job = jobs_[entry.id] = {
      .id = entry.id,
      .request = {.need = &need,
                  .shape = entry.need,
                  .tasks = entry.tasks,
                  .tasks_per_node_max = of.nodes == entry.tasks ? 1 : entry.tasks,
                  .length = entry.estimate.value_or(kNever),
                  .allowed = &nodes_.allowed(need.kind),
                  .reservation = reserved ? of.reservation : Text()},
      .user = &users_[of.user],
      .member = tree_.member(of.account.str(), of.user.str()),
      .since = now};
  job.partition = &partitions_[{of.partition, job.request.reservation}];
  SlurmNodeMap::Mask& mask = job.partition->nodes;
  mask.resize(options_.rules.sites());
  if (!reserved && job.partition->kinds.insert(need.kind).second) {
    for (std::size_t i = 0; i < mask.size(); ++i) mask[i] = mask[i] || (*job.request.allowed)[i];
  }
  set_accounting(job, recorded);
  if (note_blocking_limit(job, job.claim.permanent_limit())) return;
  queue_.push_back(&job);
  request_main_pass();
}

bool SlurmScheduler::is_reservation_valid(const Text& reservation) const {
  return !reservation.empty() && std::ranges::any_of(policy_.reservations, [&](const auto& one) {
    return one.to > now_ && one.name == reservation.view();
  });
}

void SlurmScheduler::set_accounting(Job& job, const TraceJob& recorded) {
  const JobAccounting& of = recorded.accounting;
  const SlurmQos* const qos = listed_as(policy_.qos, of.qos.view());
  const SlurmPolicy::Partition* const partition =
      listed_as(policy_.partitions, of.partition.view());
  std::vector<const SlurmQos*> limiting{nullptr, qos};
  if (partition != nullptr) {
    job.tier = partition->tier;
    if (partition->qos != of.qos.view()) limiting[0] = listed_as(policy_.qos, partition->qos);
  }
  if (!job.request.reservation.empty()) job.tier = UINT32_MAX;
  if (qos != nullptr && qos->over_partition) std::swap(limiting[0], limiting[1]);
  std::erase(limiting, nullptr);
  job.claim = limits_.claim(recorded, limiting, tree_.associations(job.member));

  constexpr std::int64_t kBillingMax = 100'000'000;  // The cap keeps `rate_milli` from overflowing.
  const std::int64_t cpus = job.claim.amounts[SlurmLimits::Cpus];
  job.rate_milli = std::min(of.billing ? *of.billing : cpus, kBillingMax) *
                   (qos == nullptr ? 1000 : qos->usage_factor_milli);
  const auto part = [](std::int64_t some, std::int64_t all) {
    return some >= all ? 1 : static_cast<double>(some) / static_cast<double>(all);
  };
  const double size = (part(job.claim.amounts[SlurmLimits::Nodes], options_.rules.sites()) +
                       part(cpus * 1000, options_.cpus_milli)) /
                      2;
  job.fixed_priority = policy_.weight_job_size * (policy_.favor_small ? 1 - size : size) +
                       policy_.weight_qos * part_of_highest(policy_.qos, qos) +
                       policy_.weight_partition * part_of_highest(policy_.partitions, partition);
}

void SlurmScheduler::remove(std::uint32_t id, Duration now) {
  advance(now);
  Job& job = jobs_.at(id);
  if (job.shares.empty()) {
    note_blocking_limit(job, nullptr);
    std::erase(queue_, &job);
    sorted_ -= std::min<std::size_t>(sorted_, 1);
  } else {
    job.claim.count(job.shares, -1);
    tree_.change_rate(job.member, -job.rate_milli, now - period_began_);
    nodes_.remove(id, job.shares);
  }
  jobs_.erase(id);
  request_main_pass();
}

void SlurmScheduler::advance(Duration now) {
  now_ = now;
  // Passes over an empty queue are not simulated, but they still delay the next main pass.
  if (queue_.empty()) {
    if (next_main_pass_ <= now) last_main_pass_ = std::exchange(next_main_pass_, kNever);
    next_full_pass_ = next_backfill_ = kNever;
  }
  if (const std::int64_t periods = (now - period_began_) / policy_.calc_period; periods > 0) {
    tree_.end_periods(periods);
    period_began_ = period_began_ + policy_.calc_period * periods;
    sorted_ = 0;
    schedule_passes(now);
  }
  for (; !reservation_edges_.empty() && *reservation_edges_.begin() <= now;
       reservation_edges_.erase(reservation_edges_.begin())) {
    for (Job* const job : queue_) {
      if (!is_reservation_valid(job->request.reservation)) job->request.reservation = Text();
    }
    request_main_pass();
  }
}

void SlurmScheduler::request_main_pass() {
  next_main_pass_ =
      std::min(next_main_pass_,
               std::max(now_ + kSlurmTick / 2, last_main_pass_ + policy_.batch_sched_delay));
  schedule_passes(now_);
}

// All of Slurm's timers begin when Slurm starts. The backfill timer begins one tick later.
void SlurmScheduler::schedule_passes(Duration from) {
  next_full_pass_ =
      std::min(next_full_pass_, next_tick(policy_.first_calc, policy_.sched_interval, from));
  if (!options_.backfill) return;
  next_backfill_ = std::min(next_backfill_,
                            next_tick(policy_.first_calc + kSlurmTick, policy_.bf_interval, from));
}

// Priorities change at the end of each period. That is worth a pass only if a job is running and
// CPUs are free, because otherwise a different order would start no job.
Duration SlurmScheduler::next() const {
  if (queue_.empty()) return kNever;
  const bool runs =
      std::ranges::any_of(jobs_, [](const auto& one) { return !one.second.shares.empty(); });
  return std::min({next_main_pass_, next_full_pass_, next_backfill_,
                   runs && free_cpus_ > 0 ? period_began_ + policy_.calc_period : kNever,
                   reservation_edges_.empty() ? kNever : *reservation_edges_.begin()});
}

bool SlurmScheduler::limited(std::uint32_t id) const {
  const Job& job = jobs_.at(id);
  return job.blocking_limit != nullptr || job.claim.blocking_limit() != nullptr;
}

std::vector<JobQueue::Start> SlurmScheduler::start(std::span<JobQueue::Agent> agents,
                                                   Duration now) {
  advance(now);
  // More free CPUs also count as a change, because agents may have joined or returned.
  const std::int64_t before = std::exchange(free_cpus_, 0);
  for (const JobQueue::Agent& agent : agents) free_cpus_ += agent.free.cpus;
  if (free_cpus_ > before) schedule_passes(now);

  if (std::min(next_main_pass_, next_full_pass_) <= now) {
    sort_queue();
    nodes_.begin(agents, now);
    schedule(next_full_pass_ <= now ? UINT32_MAX : policy_.default_queue_depth);
    last_main_pass_ = now;
    next_main_pass_ = kNever;
    if (next_full_pass_ <= now) next_full_pass_ = kNever;
  }
  if (next_backfill_ <= now) {
    next_backfill_ = kNever;
    sort_queue();
    nodes_.begin(agents, now);
    backfill();
  }
  if (starts_.empty()) return {};
  std::erase_if(queue_, [](const Job* job) { return !job->shares.empty(); });
  sorted_ = queue_.size();
  schedule_passes(now + Duration{1});
  return std::exchange(starts_, {});
}

void SlurmScheduler::sort_queue() {
  for (Job* const job : std::span(queue_).subspan(sorted_)) {
    const Duration age = std::clamp(period_began_ - job->since, Duration{}, policy_.max_age);
    double priority = job->fixed_priority + policy_.weight_age * static_cast<double>(age.ns) /
                                                static_cast<double>(policy_.max_age.ns);
    if (policy_.weight_fair_share > 0)
      priority += policy_.weight_fair_share * tree_.factor(job->member);
    job->priority = static_cast<std::int64_t>(priority);
  }
  const auto before = [](const Job* a, const Job* b) {
    return std::tie(b->tier, b->priority, a->id) < std::tie(a->tier, a->priority, b->id);
  };
  const auto middle = queue_.begin() + static_cast<std::ptrdiff_t>(sorted_);
  std::sort(middle, queue_.end(), before);
  std::inplace_merge(queue_.begin(), middle, queue_.end(), before);
  sorted_ = queue_.size();
}

void SlurmScheduler::schedule(std::uint32_t depth) {
  ++pass_;
  std::uint32_t tried = 0;
  for (Job* const job : queue_) {
    const bool held = note_blocking_limit(*job, job->claim.blocking_limit());
    if (job->partition->pass == pass_ || tried++ > depth) continue;
    if (held) continue;
    if (nodes_.fits_now(job->request)) {
      run(*job);
    } else if (nodes_.fits_without_jobs(job->request)) {
      job->partition->pass = pass_;
      nodes_.close(job->partition->nodes);
    }
  }
}

bool SlurmScheduler::may_try(Group& group, std::uint32_t most) const {
  if (std::exchange(group.pass, pass_) != pass_) group.tried = 0;
  return most == 0 || group.tried++ < most;
}

// Planning a job requires a scan of all nodes. So jobs that do not fit are planned only when a
// later job could start.
void SlurmScheduler::backfill() {
  ++pass_;
  std::vector<Job*> passed;
  std::size_t planned = 0;
  std::uint32_t tried = 0;
  for (Job* const job : queue_) {
    if (tried == policy_.bf_max_job_test || nodes_.full()) break;
    if (!job->shares.empty()) continue;
    const bool held = note_blocking_limit(*job, job->claim.blocking_limit());
    if (held && job->blocking_limit->kind == SlurmLimits::Jobs) continue;
    if (!may_try(*job->user, policy_.bf_max_job_user) ||
        !may_try(*job->partition, policy_.bf_max_job_part))
      continue;
    ++tried;
    if (held) continue;
    bool fits = nodes_.fits_now(job->request);
    for (; fits && planned < passed.size(); fits = nodes_.fits_now(job->request)) {
      Job& earlier = *passed[planned++];
      const SlurmNodeMap::Slot slot = nodes_.find_slot(earlier.request);
      if (!note_blocking_limit(earlier, earlier.claim.blocking_limit(slot.shares)))
        nodes_.plan(slot, earlier.request.length);
    }
    fits ? run(*job) : passed.push_back(job);
  }
}

void SlurmScheduler::run(Job& job) {
  SlurmNodeMap::Shares shares = nodes_.choose(job.request);
  if (note_blocking_limit(job, job.claim.blocking_limit(shares))) return;
  job.claim.count(shares, 1);
  tree_.change_rate(job.member, job.rate_milli, now_ - period_began_);
  nodes_.add(job.id, shares, now_ + job.request.length);
  free_cpus_ -= job.request.need->cpus * job.request.tasks;
  job.shares = shares;
  starts_.push_back({job.id, std::move(shares)});
}

bool SlurmScheduler::note_blocking_limit(Job& job, const SlurmLimitBook::Counter* limit) {
  if (std::exchange(job.blocking_limit, limit) != limit) {
    const Time now = options_.start + now_;
    JobBook::Limited& noted = options_.book.limited()[job.id];
    if (noted.since < now) noted.waited = noted.waited + (now - noted.since);
    noted.since = limit == nullptr ? kTimeMax : now;
    if (limit != nullptr) noted.limit = limit->name;
  }
  return limit != nullptr;
}

}  // namespace meseta
