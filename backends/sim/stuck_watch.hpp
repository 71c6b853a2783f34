// StuckWatch decides to end a run that has no fixed duration when its remaining tasks can never be
// placed.
//
// A task can never be placed if its framework is never offered enough, for example because of a
// quota. No event signals this. So the run ends when, for a long enough time, tasks have been
// waiting while no task ran, no new tasks were due, and no fault was left to heal.
#pragma once

#include <algorithm>

#include "backends/sim/checkers/liveness.hpp"
#include "engine/base/time.hpp"

namespace meseta {

class StuckWatch {
 public:
  // Sets the waiting time `timeout_` so long that all resources are offered again within it,
  // whatever happened before.
  explicit StuckWatch(const Scenario& scenario) : timeout_(liveness_bound(scenario)) {
    Duration refused;
    for (const FrameworkSpec& framework : scenario.frameworks) {
      refused = std::max(refused, framework.refuse_seconds);
    }
    timeout_ = timeout_ + std::min(refused, days(1));
  }

  // Updates the decision. `waits` is true if tasks are waiting and only an offer can change that.
  void look(bool waits, Time now) {
    if (!waits) since_ = kTimeMax;
    if (waits && since_ == kTimeMax) since_ = now;
    stuck_ = since_ != kTimeMax && now - since_ >= timeout_;
  }
  // Makes the final decision when no event will ever happen again. If tasks are waiting, the run is
  // stuck at once, without the usual waiting time.
  void look_last(bool waits) { stuck_ = stuck_ || waits; }
  [[nodiscard]] bool stuck() const { return stuck_; }

 private:
  Duration timeout_;
  Time since_ = kTimeMax;
  bool stuck_ = false;
};

}  // namespace meseta
