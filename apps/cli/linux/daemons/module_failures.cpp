#include "cli/linux/daemons/module_failures.hpp"

#include <chrono>
#include <map>
#include <mutex>
#include <string>

#include "modules/loader/modules.hpp"

namespace meseta::cli {

void log_module_failures(LogLevel level) {
  using Clock = std::chrono::steady_clock;
  constexpr std::chrono::seconds kPause(10);
  struct Pauses {
    std::mutex mutex;
    // For each module name, the time until which further failures are not logged.
    std::map<std::string, Clock::time_point> until;
  };
  process_modules().on_policy_failure([level](const std::string& policy, const std::string& why) {
    EventLog(level).write(LogLevel::Error, "policy_failed", {{"policy", policy}, {"why", why}});
  });
  process_modules().on_failure([level, kPause, pauses = std::make_shared<Pauses>()](
                                   const std::string& name, const std::string& why) {
    const std::scoped_lock lock(pauses->mutex);
    Clock::time_point& until = pauses->until[name];
    if (Clock::now() < until) return;
    until = Clock::now() + kPause;
    EventLog(level).write(LogLevel::Error, "module_failed", {{"module", name}, {"why", why}});
  });
}

}  // namespace meseta::cli
