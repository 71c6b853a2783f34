#include "libmesos/drivers/executor_environment.hpp"

#include <algorithm>
#include <cstdlib>

#include "engine/base/number_text.hpp"
#include "engine/base/try.hpp"
#include "libmesos/drivers/tls_variables.hpp"

namespace meseta::libmesos {

namespace {

// Longer durations are cut to this value, so that adding one to the current time cannot overflow.
constexpr Duration kExecutorSpanMax = days(3'650);

std::string agent_variable(const char* name) {
  const char* const value = std::getenv(name);
  return value == nullptr ? "" : value;
}

Result<void> require_variable(const char* name, std::string& to) {
  to = agent_variable(name);
  if (!to.empty()) return {};
  return refuse(std::string(name) + " is not set: an executor must be started by an agent");
}

// Reads the duration in the environment variable `name` into `to`. Leaves `to` unchanged if the
// variable is unset or empty.
Result<void> read_span_variable(const char* name, Duration& to) {
  const std::string text = agent_variable(name);
  if (text.empty()) return {};
  const auto ns = parse_duration(text);
  if (!ns) return refuse(name + (": '" + text + "': expected a duration such as 5secs"));
  to = std::min(Duration{*ns}, kExecutorSpanMax);
  return {};
}

}  // namespace

Result<ExecutorEnvironment> ExecutorEnvironment::read() {
  ExecutorEnvironment all{.endpoint = agent_variable("MESOS_AGENT_ENDPOINT"),
                          .shutdown_grace = seconds(5),
                          .local = std::getenv("MESOS_LOCAL") != nullptr};
  // Fall back to MESOS_SLAVE_PID, because the wrapper script of an old executor may pass on only
  // the variables that older Mesos versions had.
  if (all.endpoint.empty()) {
    TRY(require_variable("MESOS_SLAVE_PID", all.endpoint));
    all.endpoint.erase(0, all.endpoint.find('@') + 1);
  }
  TRY(require_variable("MESOS_SLAVE_ID", all.agent));
  TRY(require_variable("MESOS_FRAMEWORK_ID", all.framework));
  TRY(require_variable("MESOS_EXECUTOR_ID", all.executor));
  TRY(read_span_variable("MESOS_EXECUTOR_SHUTDOWN_GRACE_PERIOD", all.shutdown_grace));
  if (agent_variable("MESOS_CHECKPOINT") == "1") {
    all.recovery_timeout = minutes(15);
    TRY(read_span_variable("MESOS_RECOVERY_TIMEOUT", all.recovery_timeout));
  }
  const std::string token = agent_variable("MESOS_EXECUTOR_AUTHENTICATION_TOKEN");
  if (!token.empty()) all.caller.authorization = "Bearer " + token;
  const auto tls = tls_of_environment();
  TRY(tls);
  all.caller.tls = *tls;
  return all;
}

}  // namespace meseta::libmesos
