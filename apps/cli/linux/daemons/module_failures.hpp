// log_module_failures() makes a daemon write the failures of its modules to its log.
#pragma once

#include "backends/linux/daemon/log/event_log.hpp"

namespace meseta::cli {

// Installs callbacks that log the failures of modules and allocation policies. A module may fail on
// every request, so each module's failures are logged at most once in ten seconds.
void log_module_failures(LogLevel level);

}  // namespace meseta::cli
