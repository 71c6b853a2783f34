// PreemptionOptions controls whether and how a master kills tasks to free resources for demands.
#pragma once

#include <cstdint>

#include "engine/base/time.hpp"

namespace meseta {

struct PreemptionOptions {
  // The upper bound for each duration in these options.
  static constexpr Duration kSpanMax = days(1);
  static constexpr std::uint32_t kAgentsMax = 100'000;

  bool enabled = false;
  Duration grace_max = minutes(10);  // The maximum grace period of a preempted task.
  // How long the freed resources stay held for the demand after the victims' grace period. It must
  // be positive.
  Duration hold = seconds(30);
  // How long a new leader waits for missing agents before it starts to preempt.
  Duration recovery = minutes(2);
  // The maximum number of agents that are compared for one preemption. It must be at least 1.
  std::uint32_t agents_max = 64;
  // The maximum number of copies (waiting tasks) for which resources are held at the same time.
  std::uint32_t holds_max = 4096;

  friend bool operator==(const PreemptionOptions&, const PreemptionOptions&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("enabled", self.enabled);
    v("grace_max", self.grace_max);
    v("hold", self.hold);
    v("recovery", self.recovery);
    v("agents_max", self.agents_max);
    v("holds_max", self.holds_max);
  }
};

}  // namespace meseta
