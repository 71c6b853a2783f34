// The part of JobRunner that is alone under a quota limit, see Terms::alone.
//
// It asks once for as many tasks as the limit allows, and keeps these offers. But it starts jobs
// only when take_turns() would hold offers:
//
// 1. In a turn.
// 2. When a job enters the empty queue.
// 3. When room is released, if it still listens: no offer has come since it last asked for some.
//    The first offer has the room of one task, and it stops listening if that is too little.
//
// If room is left after a turn, the master offers it on another agent. So turn follows turn. They
// decide nothing until the queue changes, so it sleeps through them.
#include <algorithm>
#include <utility>

#include "engine/base/check.hpp"
#include "engine/demand/validation.hpp"
#include "model/workload/agent_blocks.hpp"
#include "model/workload/job_runner.hpp"

namespace meseta {

void JobRunner::ask_for_limit(Calls& calls) {
  if (replay_.demands().empty() || std::exchange(limited_.asked, true)) return;
  CHECK(replay_.demands().size() == 1);
  RoleDemand all =
      Requests(terms_.role, kOfferCopiesMax, replay_.demands()).take().value_or(RoleDemand{});
  all.shapes.at(0).count = kShapeCountMax;
  calls.request(std::move(all));
}

bool JobRunner::has_free_room() {
  const Need& need = queue_.need(0);
  const auto has_room = [&](const JobQueue::Agent& block) {
    return block.free.copies(need, 1) > 0;
  };
  return std::ranges::any_of(blocks_->all(), has_room);
}

void JobRunner::skip_idle_turns() {
  if (now() < turn_begins_) return;
  const Duration period =
      next_turn(turn_begins_ + terms_.gathering + options().refuse) - turn_begins_;
  const Duration since = (now() - turn_begins_) % period;
  turn_begins_ = now() - since;
  if (since >= terms_.gathering) turn_begins_ = turn_begins_ + period;
}

Time JobRunner::take_turns_alone(Calls& calls) {
  if (limited_.idles) skip_idle_turns();
  const bool begins = now() >= turn_begins_;
  const bool ends = now() >= turn_ends_;
  if (begins) turn_ends_ = std::exchange(turn_begins_, kTimeMax) + terms_.gathering;
  const bool first_try = std::exchange(first_try_, false);
  const bool released = std::exchange(limited_.released, false);
  limited_.listens = limited_.listens || first_try;
  const bool is_offered =
      !queue_.waiting().empty() && limited_.listens && (first_try || released) && has_free_room();
  if (is_offered) limited_.listens = false;
  if (turn_ends_ != kTimeMax || (is_offered && first_try)) {
    start_jobs(ends, calls);
  } else if (is_offered && queue_.waiting().front().tasks == 1) {
    const auto start = queue_.start_only(queue_.waiting().front(), {}, now());
    if (start) launch_jobs({&*start, 1}, false, calls);
  }
  changed_ = false;
  const bool waits = !queue_.waiting().empty();
  if (ends || !waits) turn_ends_ = kTimeMax;
  if (!waits) {
    limited_.idles = limited_.listens = false;
    return turn_begins_ = kTimeMax;
  }
  if (ends) {
    limited_.idles = has_free_room();
    limited_.listens = !limited_.idles;
    turn_begins_ = limited_.idles ? next_turn(now() + options().refuse) : kTimeMax;
    return kTimeMax;
  }
  if (turn_ends_ == kTimeMax && !undecided_) return kTimeMax;
  limited_.idles = false;
  if (turn_ends_ != kTimeMax) return turn_ends_;
  return turn_begins_ = std::min(turn_begins_, next_turn(now()));
}

}  // namespace meseta
