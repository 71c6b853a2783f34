// kMesosVersion is the version of Mesos whose API the daemons have.
#pragma once

#include <array>

namespace meseta::api {

inline constexpr const char* kMesosVersion = "1.11.0";

// What agents can do, in the words of Mesos.
inline constexpr std::array kAgentCapabilities{"MULTI_ROLE", "HIERARCHICAL_ROLE",
                                               "RESERVATION_REFINEMENT", "RESIZE_VOLUME",
                                               "TASK_RESOURCE_LIMITS"};

}  // namespace meseta::api
