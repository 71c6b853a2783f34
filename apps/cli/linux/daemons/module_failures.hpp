// log_module_failures() is how the failures of a daemon's modules get into its log.
#pragma once

#include "backends/linux/daemon/log/event_log.hpp"

namespace meseta::cli {

// A module may fail at each request, so its failures are written at most once in ten seconds.
void log_module_failures(LogLevel level);

}  // namespace meseta::cli
