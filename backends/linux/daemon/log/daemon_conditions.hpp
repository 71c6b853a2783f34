// A daemon's conditions are the events in its log that describe a lasting state, such as a flag
// that has no effect. `meseta doctor`, the metrics and the web page show each condition for as long
// as it holds.
//
// To add a condition, add a row for its event in daemon_conditions.cpp. The list of conditions is
// global to the process, and does not depend on the log level. Any thread may call these functions.
#pragma once

#include <string_view>
#include <vector>

#include "backends/linux/daemon/log/event_log.hpp"

namespace meseta {

namespace services {
struct ConditionStatus;
}

// Begins or ends the conditions that are associated with this log event. Most events have none.
void update_daemon_conditions(std::string_view event, EventLog::Details details);

[[nodiscard]] std::vector<services::ConditionStatus> daemon_conditions();

}  // namespace meseta
