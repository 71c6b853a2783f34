// An unreachable status is an update in which a master says that the agent of a task is
// unreachable. Its timestamp is the time since which the agent has been silent.
//
// For a framework that is not partition-aware it has the state LOST, so only its message tells.
#pragma once

#include "engine/event/info.hpp"

namespace meseta {

inline constexpr const char* kAgentIsUnreachable = "Agent is unreachable";
inline constexpr const char* kTaskIsUnreachable = "Reconciliation: Task is unreachable";

[[nodiscard]] inline bool says_unreachable(const StatusUpdate& status) {
  return status.source == StatusSource::Master && (status.message.view() == kAgentIsUnreachable ||
                                                   status.message.view() == kTaskIsUnreachable);
}

// Whether it tells of an end on an agent that has returned. The agent's own update follows, and
// only that has the cause.
[[nodiscard]] inline bool precedes_cause(const StatusUpdate& status) {
  return status.source == StatusSource::Master &&
         status.reason == StatusReason::AgentReregistered && is_terminal(status.state);
}

}  // namespace meseta
