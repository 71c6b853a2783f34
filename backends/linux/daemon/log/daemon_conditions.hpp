// The conditions of a daemon are the events of its log that describe a lasting state, such as a
// flag without effect. `doctor`, the metrics and the web page show them for as long as they hold.
//
// To add one, add a row for its event in daemon_conditions.cpp. The list belongs to the process, as
// the log does, and does not depend on the level of the log. Any thread may call these functions.
#pragma once

#include <string_view>
#include <vector>

#include "backends/linux/daemon/log/event_log.hpp"

namespace meseta {

namespace services {
struct ConditionStatus;
}

// Begins or ends the conditions that the event stands for. Most events stand for none.
void note_daemon_event(std::string_view event, EventLog::Details details);

[[nodiscard]] std::vector<services::ConditionStatus> daemon_conditions();

}  // namespace meseta
