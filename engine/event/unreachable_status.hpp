// These functions recognize the status updates that a master sends when the agent of a task is
// unreachable or has reregistered. The timestamp of an update about an unreachable agent is the
// time since which the agent has been silent.
//
// For a framework that is not partition-aware, such an update has the state LOST, so only its
// message shows that the agent is unreachable.
#pragma once

#include "engine/event/info.hpp"

namespace meseta {

inline constexpr const char* kAgentIsUnreachable = "Agent is unreachable";
inline constexpr const char* kTaskIsUnreachable = "Reconciliation: Task is unreachable";

[[nodiscard]] inline bool says_unreachable(const StatusUpdate& status) {
  return status.source == StatusSource::Master && (status.message.view() == kAgentIsUnreachable ||
                                                   status.message.view() == kTaskIsUnreachable);
}

// Returns true if the master sent this update to report that the task has ended on an agent that
// has reregistered. The agent's own update follows, and only the agent's update says why the task
// ended.
[[nodiscard]] inline bool precedes_cause(const StatusUpdate& status) {
  return status.source == StatusSource::Master &&
         status.reason == StatusReason::AgentReregistered && is_terminal(status.state);
}

}  // namespace meseta
