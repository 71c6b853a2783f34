#include "model/workload/job_demand.hpp"

#include <algorithm>
#include <utility>

#include "engine/demand/validation.hpp"
#include "model/workload/placement_ledger.hpp"

namespace meseta {

namespace {

// Returns how long a preempted job waits before it is requested again. The pause doubles with each
// preemption. A job that loses one task stops completely, which also frees its role's guaranteed
// resources. If the job reclaimed them immediately, it and a job of higher priority could preempt
// each other forever.
Duration pause_after(std::uint32_t preemptions) {
  if (preemptions == 0) return {};
  return minutes(std::int64_t{1} << std::min(preemptions - 1, 16U));
}

}  // namespace

JobRunner::JobDemand::JobDemand(JobRunner& runner)
    : OfferCollector(runner), request_(terms().role, kOfferCopiesMax, runner.demands()) {}

void JobRunner::JobDemand::on_session() {
  request_.outdate();
  idle_since_ = kTimeMax;
}

void JobRunner::JobDemand::on_dequeued(const JobQueue::Job& job) { skipped_.erase(job.id); }

void JobRunner::JobDemand::on_offers(std::span<const Offer> offers, Calls& calls) {
  Decline decline{.refuse = Duration{}};
  for (const Offer& offer : offers) {
    const bool asked = requested_job_ && request_.demand_of(offer) == requested_job_->need;
    if (asked) {
      held().add(offer);
    } else {
      decline.offers.push_back(offer.id);
    }
  }
  if (!decline.offers.empty()) calls.decline(std::move(decline));
}

std::optional<JobQueue::Job> JobRunner::JobDemand::next_job(Time& changes) const {
  const auto before = [&](Time end) {
    if (now() < end) changes = std::min(changes, end);
    return now() < end;
  };
  if (before(paused_until_)) return std::nullopt;
  for (const JobQueue::Job& job : waiting()) {
    if (skipped_.contains(job.id)) continue;
    const Job& state = runner_.jobs_[job.id];
    if (terms().lends && before(state.since + pause_after(state.preemptions))) continue;
    return runner_.exceeds_limits(job, runner_.used_) ? std::nullopt : std::optional(job);
  }
  return std::nullopt;
}

void JobRunner::JobDemand::ask_for(std::optional<JobQueue::Job> job, Calls& calls) {
  const bool same = job && requested_job_ && job->id == requested_job_->id;
  if (!same) {
    for (std::uint32_t i = 0; requested_job_ && i < requested_job_->tasks; ++i)
      request_.withdrawn(requested_job_->need);
    for (std::uint32_t i = 0; job && i < job->tasks; ++i) request_.submitted(job->need);
    requested_job_ = job;
    idle_since_ = kTimeMax;
  }
  std::vector<OfferId> unwanted;
  if (!same && !held().empty()) unwanted = held().take_all();
  if (job && rules() != nullptr) {
    ask_by_rules(calls);
  } else if (auto demand = request_.take()) {
    calls.request(*std::move(demand));
  }
  if (!unwanted.empty()) calls.decline({.offers = std::move(unwanted), .refuse = Duration{}});
}

void JobRunner::JobDemand::ask_by_rules(Calls& calls) {
  const CountedShape copies = allowed_copies(*requested_job_);
  if (auto demand = request_.take()) {
    rules_demand_ = *std::move(demand);
  } else if (rules_demand_.shapes[0].count == copies.count &&
             *rules_demand_.shapes[0].shape == *copies.shape) {
    return;
  }
  rules_demand_.shapes = {copies};
  calls.request(rules_demand_);
}

// Returns the shape and the number of tasks to request for `job` under placement rules. The count
// covers the tasks that fit into the held offers, plus the missing tasks. The shape is limited to
// the agents that the rules would allow once the tasks in the held offers were launched.
CountedShape JobRunner::JobDemand::allowed_copies(const JobQueue::Job& job) {
  PlacementLedger& book = *rules();
  const Need& need = runner_.queue_.need(job.need);
  // Pairs of an agent's site and the number of tasks that fit into its held offers.
  std::vector<std::pair<std::uint32_t, std::uint32_t>> unused;
  std::uint32_t count = 0;
  for (const JobQueue::Agent& on : held().agents()) {
    const std::uint32_t copies = on.free.copies(need, job.tasks);
    if (copies > 0) count += unused.emplace_back(on.site, copies).second;
  }
  std::vector<std::uint32_t> booked;
  for (std::size_t before = SIZE_MAX; std::exchange(before, booked.size()) != booked.size();) {
    for (auto& [site, copies] : unused) {
      for (; copies > 0 && booked.size() < job.tasks && book.allows(need.kind, site); --copies) {
        book.add(need.kind, booked.emplace_back(site));
      }
    }
  }
  std::vector<bool> open(book.sites());
  for (std::uint32_t at = 0; at < open.size(); ++at) {
    open[at] =
        need.accepts(runner_.classes().model(book.class_of(at))) && book.allows(need.kind, at);
  }
  for (const std::uint32_t site : booked) book.remove(need.kind, site);

  DemandShape shape = *request_.shape_of(job.need);
  if (!book.rules(need.kind).preempts) shape.priority = kPriorityMin;
  if (auto groups =
          book.choice(open, static_cast<std::uint64_t>(now().ns / book.turn().ns)).groups) {
    shape.constraints = *std::move(groups);
    const std::uint32_t missing = job.tasks - static_cast<std::uint32_t>(booked.size());
    count += book.is_placed_singly(need.kind) ? std::min(missing, 1U) : missing;
  } else {
    count = 0;
  }
  return {make_ref(std::move(shape)), std::min(count, kShapeCountMax)};
}

Time JobRunner::JobDemand::act(Calls& calls) {
  const bool queued = requested_job_ && runner_.jobs_[requested_job_->id].stage == Stage::Queued;
  // Placement rules also count the tasks of other frameworks, and no event reports changes to those
  // tasks. So with rules, try again on every call.
  const bool ruled = rules() != nullptr;
  const bool looks = std::exchange(runner_.changed_, false) || ruled;
  if (looks && queued && !held().empty() && runner_.start_only(*requested_job_, calls))
    idle_since_ = kTimeMax;
  // Each framework has a different timeout, so that frameworks that block each other do not all
  // decline their offers at the same time.
  const Duration patience = kPatience + terms().gathering * 2 * terms().turn;
  if (queued && idle_since_ <= now() - patience) {
    skipped_.insert(requested_job_->id);
    paused_until_ = kTimeMax;
  }
  paused_until_ = std::min(paused_until_, now() + terms().gathering);
  if (skipped_.size() == waiting().size()) {
    skipped_.clear();
    runner_.tried_ = true;
  }
  Time next = kTimeMax;
  ask_for(next_job(next), calls);
  runner_.want_offers(true, false, calls);
  if (ruled && requested_job_) next = std::min(next, now() + PlacementLedger::kCheckInterval);

  idle_since_ = requested_job_ && runner_.running_ == 0 ? std::min(idle_since_, now()) : kTimeMax;
  if (idle_since_ != kTimeMax) next = std::min(next, idle_since_ + patience);
  if (!runner_.unexplained_.empty()) {
    const Time missed = runner_.jobs_[runner_.unexplained_.front()].since + terms().gathering;
    if (missed <= now()) {
      // Pass false, because the offers for a single job do not show which resources each agent
      // lacks.
      runner_.explain_new_waits(false);
    } else {
      next = std::min(next, missed);
    }
  }
  return next;
}

}  // namespace meseta
