// PreemptionNotice holds what a master reports about preemption in the HTTP headers of its response
// to SUBSCRIBE.
//
// A demand can preempt other tasks only if the master has preemption enabled, so a framework may
// ask for resources differently in that case. Masters without preemption, including Mesos masters,
// send neither header.
#pragma once

#include <optional>

#include "engine/resources/priority.hpp"

namespace meseta::api {

struct PreemptionNotice {
  // This header has the value `true` if preemption is enabled.
  static constexpr const char* kEnabledHeader = "Meseta-Preemption";
  static constexpr const char* kPriorityMaxHeader = "Meseta-Priority-Max";

  bool enabled = false;
  // The highest priority that the framework's role may use. Set only if the framework has exactly
  // one role.
  std::optional<Priority> priority_max;
};

}  // namespace meseta::api
