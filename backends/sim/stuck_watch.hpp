// StuckWatch is the decision to end a run without a duration whose last tasks wait in vain.
//
// Tasks wait in vain if they are never offered enough, for example because of a quota. No event
// says so. So the run ends when for some time nothing ran, no more tasks were to come and no fault
// was left to heal, but tasks waited.
#pragma once

#include <algorithm>

#include "backends/sim/checkers/liveness.hpp"
#include "engine/base/time.hpp"

namespace meseta {

class StuckWatch {
 public:
  // In this time everything has been offered again, whatever happened before.
  explicit StuckWatch(const Scenario& scenario) : patience_(liveness_bound(scenario)) {
    Duration refused;
    for (const FrameworkSpec& framework : scenario.frameworks) {
      refused = std::max(refused, framework.refuse_seconds);
    }
    patience_ = patience_ + std::min(refused, days(1));
  }

  // `waits`: only an offer can change anything.
  void look(bool waits, Time now) {
    if (!waits) since_ = kTimeMax;
    if (waits && since_ == kTimeMax) since_ = now;
    stuck_ = since_ != kTimeMax && now - since_ >= patience_;
  }
  // No event will ever come, so there is no need for patience.
  void look_last(bool waits) { stuck_ = stuck_ || waits; }
  [[nodiscard]] bool stuck() const { return stuck_; }

 private:
  Duration patience_;
  Time since_ = kTimeMax;
  bool stuck_ = false;
};

}  // namespace meseta
