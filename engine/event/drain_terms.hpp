// DrainTerms holds the options with which an operator drains an agent.
#pragma once

#include <optional>

#include "engine/base/time.hpp"

namespace meseta {

struct DrainTerms {
  // If set, the maximum grace period for killing a task. Longer grace periods are shortened to it.
  std::optional<Duration> grace_max;
  bool mark_gone = false;  // If true, the agent is marked gone when its last task has ended.

  friend bool operator==(const DrainTerms&, const DrainTerms&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("grace_max", self.grace_max);
    v("mark_gone", self.mark_gone);
  }
};

}  // namespace meseta
