#include "model/workload/turn_taker.hpp"

#include <algorithm>
#include <utility>

namespace meseta {

void JobRunner::TurnTaker::on_queued(const JobQueue::Job&) {
  first_try_ = first_try_ || waiting().size() == 1;
}

Time JobRunner::TurnTaker::take_turns(Calls& calls) {
  runner_.update_undecided();
  // Limit the remaining length of the turn, because the clock may have been set back.
  if (in_turn()) ends_ = std::min(ends_, now() + terms().gathering);
  const bool begins = now() >= begins_;
  const bool ends = now() >= ends_;
  if (begins) ends_ = std::exchange(begins_, kTimeMax) + terms().gathering;
  const bool started = decide(ends, calls);
  const bool waits = !waiting().empty();
  if (ends || !waits) ends_ = kTimeMax;
  if (in_turn()) {
    on_turn(begins || started, calls);
    return std::min(ends_, runner_.update_idle_timeout());
  }
  const Pause pause{
      .turn_ended = ends, .started = started, .wants_turn = waits && runner_.undecided_};
  const Time earliest = on_pause(pause, calls);
  begins_ = pause.wants_turn ? std::min(begins_, next_turn(earliest)) : kTimeMax;
  return std::min(begins_, runner_.update_idle_timeout());
}

// A cycle has one turn for each framework, followed by a pause as long as one turn. Under a quota
// limit, a framework takes turns even if it is the only framework.
Time JobRunner::TurnTaker::next_turn(Time from) const {
  const Duration period = terms().gathering * (std::max(terms().turns, 1U) + 1);
  const Time first = runner_.start() + terms().gathering * terms().turn;
  const Duration rest = (first - from) % period;
  return from + (rest < Duration{} ? rest + period : rest);
}

}  // namespace meseta
