#include "model/workload/offer_turns.hpp"

#include <algorithm>
#include <utility>

#include "engine/demand/validation.hpp"

namespace meseta {

JobRunner::OfferTurns::OfferTurns(JobRunner& runner, bool limited) : TurnTaker(runner) {
  if (!limited) return;
  // Most of the requested resources are declined again, so request them at the lowest priority, for
  // which the master preempts no task.
  shapes_ = runner.demands();
  for (Demand& shape : shapes_) {
    if (runner.options().tasks.preemption) shape.priority = kPriorityMin;
  }
  requests_.emplace(terms().role, kOfferCopiesMax, shapes_);
  if (rules() != nullptr) requests_->set_rules(*rules(), runner.placer(), true);
}

Time JobRunner::OfferTurns::act(Calls& calls) {
  if (calls.subscribed()) return take_turns(calls);
  request(calls);  // The next session starts with this demand.
  return kTimeMax;
}

void JobRunner::OfferTurns::on_session() {
  TurnTaker::on_session();
  if (requests_) requests_->outdate();
}

void JobRunner::OfferTurns::on_queued(const JobQueue::Job& job) {
  TurnTaker::on_queued(job);
  for (std::uint32_t i = 0; requests_ && i < job.tasks; ++i) requests_->submitted(job.need);
}

void JobRunner::OfferTurns::on_dequeued(const JobQueue::Job& job) {
  for (std::uint32_t i = 0; requests_ && i < job.tasks; ++i) requests_->withdrawn(job.need);
}

bool JobRunner::OfferTurns::decide(bool turn_ends, Calls& calls) {
  // Limit `paused_until_` on every call, because the clock may have been set back.
  const Time rested = now() + runner_.options().refuse;
  paused_until_ = turn_ends ? rested : std::min(paused_until_, rested);
  const bool started = (runner_.changed_ || turn_ends) && runner_.start_jobs(turn_ends, calls);
  request(calls);
  return started;
}

void JobRunner::OfferTurns::on_turn(bool revive, Calls& calls) {
  runner_.want_offers(true, revive, calls);
}

Time JobRunner::OfferTurns::on_pause(Pause pause, Calls& calls) {
  const bool was_offered = pause.started || !held().empty();
  decline_all(calls);
  const bool first_try = std::exchange(first_try_, false);
  if (!pause.wants_turn) {
    runner_.want_offers(!waiting().empty(), false, calls);
  } else if (first_try || was_offered) {
    // Between turns, receive offers only until one is too small for the waiting jobs. Then suppress
    // offers, so as not to disturb the turns of other frameworks.
    runner_.want_offers(!was_offered, true, calls);
  }
  return runner_.tried_ ? std::max(now(), paused_until_) : now();
}

void JobRunner::OfferTurns::request(Calls& calls) {
  if (!requests_) return;
  if (rules() != nullptr) requests_->update_allowed_agents(now());
  if (!requests_->outdated()) return;
  const std::vector<JobQueue::Job> jobs = runner_.queue_.first_of_each_need();
  for (std::uint32_t i = 0; i < jobs.size(); ++i) {
    requests_->set_first(jobs[i].need, {Time{}, i});
  }
  calls.request(*requests_->take());
}

}  // namespace meseta
