#include "model/workload/simulated_offer_turns.hpp"

#include <algorithm>
#include <utility>

#include "engine/base/check.hpp"
#include "engine/demand/validation.hpp"
#include "model/workload/requests.hpp"

namespace meseta {

Time JobRunner::SimulatedOfferTurns::act(Calls& calls) {
  if (!std::exchange(asked_, true)) ask_for_limit(calls);
  if (!calls.subscribed()) return kTimeMax;
  if (idle_turn_ != kTimeMax) {
    skip_idle_turns();
    plan_turn(idle_turn_);
  }
  return take_turns(calls);
}

void JobRunner::SimulatedOfferTurns::on_session() {
  TurnTaker::on_session();
  idle_turn_ = kTimeMax;
}

// Jobs that have been waiting for the first offers are tried immediately, so that they do not also
// have to wait for a turn.
void JobRunner::SimulatedOfferTurns::on_offers(std::span<const Offer> offers, Calls& calls) {
  offers_.hold(offers, calls);
  first_try_ = first_try_ || !offers.empty();
}

bool JobRunner::SimulatedOfferTurns::decide(bool turn_ends, Calls& calls) {
  const bool first_try = std::exchange(first_try_, false);
  const bool released = offers_.take_released();
  listens_ = listens_ || first_try;
  const bool is_offered =
      !waiting().empty() && listens_ && (first_try || released) && has_free_capacity();
  if (is_offered) listens_ = false;
  if (in_turn() || (is_offered && first_try)) return runner_.start_jobs(turn_ends, calls);
  runner_.changed_ = false;
  return is_offered && waiting().begin()->tasks == 1 &&
         runner_.start_only(*waiting().begin(), calls);
}

void JobRunner::SimulatedOfferTurns::on_turn(bool, Calls&) { idle_turn_ = kTimeMax; }

Time JobRunner::SimulatedOfferTurns::on_pause(Pause pause, Calls&) {
  if (waiting().empty()) {
    listens_ = false;
    idle_turn_ = kTimeMax;
  } else if (pause.turn_ended) {
    listens_ = !has_free_capacity();
    idle_turn_ = listens_ ? kTimeMax : next_turn(now() + runner_.options().refuse);
  } else if (pause.wants_turn) {
    idle_turn_ = kTimeMax;
  }
  return now();
}

void JobRunner::SimulatedOfferTurns::ask_for_limit(Calls& calls) {
  CHECK(runner_.demands().size() == 1);
  RoleDemand all =
      Requests(terms().role, kOfferCopiesMax, runner_.demands()).take().value_or(RoleDemand{});
  all.shapes.at(0).count = kShapeCountMax;
  calls.request(std::move(all));
}

// Advances `idle_turn_` to the start of the turn that would be in progress now. Between two turns,
// advances it to the start of the next turn.
void JobRunner::SimulatedOfferTurns::skip_idle_turns() {
  if (now() < idle_turn_) return;
  const Duration period =
      next_turn(idle_turn_ + terms().gathering + runner_.options().refuse) - idle_turn_;
  const Duration since = (now() - idle_turn_) % period;
  idle_turn_ = now() - since;
  if (since >= terms().gathering) idle_turn_ = idle_turn_ + period;
}

bool JobRunner::SimulatedOfferTurns::has_free_capacity() const {
  JobQueue::Count count;
  offers_.blocks()->count(runner_.queue_.need(0), count);
  return count.copies > 0;
}

}  // namespace meseta
