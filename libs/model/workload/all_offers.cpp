#include "model/workload/all_offers.hpp"

#include <algorithm>

namespace meseta {

Time JobRunner::AllOffers::act(Calls& calls) {
  if (!calls.subscribed()) return kTimeMax;
  runner_.update_undecided();
  const Time next = hold_all(calls);
  return std::min(next, runner_.update_idle_timeout());
}

Time JobRunner::AllOffers::hold_all(Calls& calls) {
  if (waiting().empty() && runner_.running_ == 0 && runner_.replay_.exhausted()) {
    decline_all(calls);
    runner_.want_offers(false, false, calls);
    return kTimeMax;
  }
  const auto is_complete = [this] { return held().complete() && runner_.ending_ == 0; };
  const bool overdue = incomplete_since_ <= now() - terms().gathering;
  if (overdue) held().write_off();
  const bool complete = overdue || is_complete();
  if (complete) incomplete_since_ = kTimeMax;
  const bool decides = complete ? runner_.undecided_ : runner_.changed_ && runner_.ending_ == 0;
  const bool started = decides && runner_.start_jobs(complete, calls);
  // Revive offers after a start. Otherwise the resources that the launches left unused would be
  // offered again only in the next allocation interval.
  runner_.want_offers(true, started && !held().complete(), calls);
  if (!is_complete()) incomplete_since_ = std::min(incomplete_since_, now());
  const bool awaits = runner_.undecided_ && !waiting().empty() && incomplete_since_ != kTimeMax;
  return awaits ? incomplete_since_ + terms().gathering : kTimeMax;
}

}  // namespace meseta
