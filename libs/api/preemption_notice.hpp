// PreemptionNotice is what the headers of the answer to SUBSCRIBE say about preemption.
//
// A demand can end other tasks only at a master that preempts, so a framework may ask differently
// there. Other masters, and those of Mesos, send neither header.
#pragma once

#include <optional>

#include "engine/resources/priority.hpp"

namespace meseta::api {

struct PreemptionNotice {
  static constexpr const char* kEnabledHeader = "Meseta-Preemption";  // Its value is `true`.
  static constexpr const char* kPriorityMaxHeader = "Meseta-Priority-Max";

  bool enabled = false;
  std::optional<Priority> priority_max;  // Of the framework's role, if it has only one.
};

}  // namespace meseta::api
