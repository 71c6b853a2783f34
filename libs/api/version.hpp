// kMesosVersion is the Mesos version whose API the daemons implement.
#pragma once

#include <array>

namespace meseta::api {

inline constexpr const char* kMesosVersion = "1.11.0";

// The Mesos capabilities that agents and masters advertise.
inline constexpr std::array kAgentCapabilities{
    "MULTI_ROLE",          "HIERARCHICAL_ROLE",        "RESERVATION_REFINEMENT",
    "RESIZE_VOLUME",       "AGENT_OPERATION_FEEDBACK", "AGENT_DRAINING",
    "TASK_RESOURCE_LIMITS"};
inline constexpr std::array kMasterCapabilities{"AGENT_UPDATE", "AGENT_DRAINING", "QUOTA_V2"};

}  // namespace meseta::api
