// The part of JobRunner that decides when it holds offers.
#include <algorithm>
#include <utility>

#include "model/workload/job_runner.hpp"
#include "model/workload/rule_book.hpp"

namespace meseta {

namespace {

// The master offers an agent again as soon as more is free there, so the filter can be long.
constexpr Duration kFilterBetweenTurns = minutes(5);

}  // namespace

void JobRunner::offered(std::span<const Offer> offers, Time now, Calls& calls) {
  advance(now);
  if (job_request_) {
    hold_if_asked(offers, calls);
  } else {
    for (const Offer& offer : offers) {
      const std::uint32_t agent = held_.add(offer);
      if (blocks_) own(agent, offer, calls);
    }
  }
  changed_ = true;
  settle(calls);
}

void JobRunner::rescinded(std::span<const OfferId> offers, Time now, Calls& calls) {
  advance(now);
  for (const OfferId offer : offers) {
    const std::optional<std::uint32_t> agent = held_.rescind(offer);
    if (agent && blocks_) disown(*agent);
  }
  changed_ = true;
  settle(calls);
}

void JobRunner::on_session() {
  (void)held_.take_all();
  if (requests_) requests_->outdate();
  if (job_request_) job_request_->outdate();
  incomplete_since_ = turn_begins_ = turn_ends_ = idle_since_ = kTimeMax;
  undecided_ = true;
}

LoadFollower::Outlook JobRunner::act(Calls& calls) {
  if (std::exchange(awaits_host_, false)) {
    return {.waits = !queue_.waiting().empty(), .tried = false, .next = now()};
  }
  if (whole_) end_due_jobs(calls);
  Outlook outlook = job_request_ ? ask_for_jobs(calls) : collect_offers(calls);
  if (whole_) outlook.next = std::min(outlook.next, next_end());
  return outlook;
}

LoadFollower::Outlook JobRunner::collect_offers(Calls& calls) {
  Time next = kTimeMax;
  const bool limited_alone = blocks_ && terms_.turns > 0;
  if (limited_alone) ask_for_limit(calls);
  if (calls.subscribed()) {
    undecided_ = undecided_ || changed_ || now() >= end_of_patience();
    if (limited_alone) {
      next = take_turns_alone(calls);
    } else {
      next = terms_.turns == 0 ? hold_all(calls) : take_turns(calls);
    }
    const bool idle = running_ == 0 && !queue_.waiting().empty();
    idle_since_ = idle ? std::min(idle_since_, now()) : kTimeMax;
    if (!undecided_) next = std::min(next, end_of_patience());
  } else if (requests_) {
    request(calls);
  }
  return {.waits = !queue_.waiting().empty(), .tried = tried_ || !calls.subscribed(), .next = next};
}

Time JobRunner::end_of_patience() const {
  const bool blocked = !terms_.backfill && idle_since_ != kTimeMax && !queue_.waiting().empty() &&
                       passed_ != queue_.waiting().front().id;
  return blocked ? idle_since_ + kPatience : kTimeMax;
}

Time JobRunner::hold_all(Calls& calls) {
  if (queue_.waiting().empty() && running_ == 0 && replay_.exhausted()) {
    give_back(calls);
    want_offers(false, false, calls);
    return kTimeMax;
  }
  const auto is_complete = [this] { return held_.complete() && ending_ == 0; };
  const bool overdue = incomplete_since_ <= now() - terms_.gathering;
  if (overdue) held_.write_off();
  const bool complete = overdue || is_complete();
  if (complete) incomplete_since_ = kTimeMax;
  const bool decides = complete ? undecided_ : changed_ && ending_ == 0;
  const bool started = decides && start_jobs(complete, calls);
  // Without a revival, what the launches have left would come only after an interval.
  want_offers(true, started && !held_.complete(), calls);
  if (!is_complete()) incomplete_since_ = std::min(incomplete_since_, now());
  const bool awaits = undecided_ && !queue_.waiting().empty() && incomplete_since_ != kTimeMax;
  return awaits ? incomplete_since_ + terms_.gathering : kTimeMax;
}

Time JobRunner::take_turns(Calls& calls) {
  // The clock may have been set back.
  rests_until_ = std::min(rests_until_, now() + options().refuse);
  if (turn_ends_ != kTimeMax) turn_ends_ = std::min(turn_ends_, now() + terms_.gathering);
  const bool begins = now() >= turn_begins_;
  const bool ends = now() >= turn_ends_;
  if (begins) turn_ends_ = std::exchange(turn_begins_, kTimeMax) + terms_.gathering;
  const bool started = (changed_ || ends) && start_jobs(ends, calls);
  const bool waits = !queue_.waiting().empty();
  if (ends) rests_until_ = now() + options().refuse;
  if (ends || !waits) turn_ends_ = kTimeMax;
  if (requests_) request(calls);
  if (turn_ends_ != kTimeMax) {
    want_offers(true, begins || started, calls);
    return turn_ends_;
  }
  const bool was_offered = started || !held_.empty();
  give_back(calls);
  const bool first_try = std::exchange(first_try_, false);
  if (!waits || !undecided_) {
    want_offers(waits, false, calls);
    return turn_begins_ = kTimeMax;
  }
  // It takes what comes until that is too little. Then it keeps out of the turns of others.
  if (first_try || was_offered) want_offers(!was_offered, true, calls);
  turn_begins_ = std::min(turn_begins_, next_turn(tried_ ? std::max(now(), rests_until_) : now()));
  return turn_begins_;
}

// After the last framework's turn there is a pause of the same length.
Time JobRunner::next_turn(Time from) const {
  const Duration period = terms_.gathering * (terms_.turns + 1);
  const Time first = start() + terms_.gathering * terms_.turn;
  const Duration rest = (first - from) % period;
  return from + (rest < Duration{} ? rest + period : rest);
}

void JobRunner::give_back(Calls& calls) {
  if (held_.empty()) return;
  // A launch elsewhere can open an agent, and frees nothing there.
  const RuleBook* const rules = classes().rules();
  const auto can_open = [&](const JobQueue::Job& job) {
    return rules->can_open(queue_.need(job.need).kind);
  };
  const bool soon =
      rules != nullptr && std::any_of(queue_.waiting().begin(), queue_.waiting().end(), can_open);
  calls.decline(
      {.offers = held_.take_all(),
       .refuse = std::max(options().refuse, soon ? terms_.gathering : kFilterBetweenTurns)});
}

void JobRunner::request(Calls& calls) {
  const std::vector<JobQueue::Job>& waiting = queue_.waiting();
  if (classes().rules() != nullptr) requests_->follow_rules(now());
  if (!requests_->outdated()) return;
  for (auto i = static_cast<std::uint32_t>(waiting.size()); i-- > 0;) {
    requests_->set_first(waiting[i].need, {Time{}, i});
  }
  calls.request(*requests_->take());
}

}  // namespace meseta
