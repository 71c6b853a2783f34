// PreemptionOptions is whether and how a master ends tasks to make room for demands.
#pragma once

#include <cstdint>

#include "engine/base/time.hpp"

namespace meseta {

struct PreemptionOptions {
  static constexpr Duration kSpanMax = days(1);  // Of each duration here.
  static constexpr std::uint32_t kAgentsMax = 100'000;

  bool enabled = false;
  Duration grace_max = minutes(10);  // The longest grace period of a victim.
  Duration hold = seconds(30);       // How long room is held beyond that period. More than 0.
  Duration recovery = minutes(2);    // How long a new leader waits for missing agents.
  std::uint32_t agents_max = 64;     // The agents that one decision compares. At least 1.
  std::uint32_t holds_max = 4096;    // The copies for which room is held at once.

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
