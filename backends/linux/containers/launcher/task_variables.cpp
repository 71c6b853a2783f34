#include "backends/linux/containers/launcher/task_variables.hpp"

#include "text/numbers.hpp"

namespace meseta {

namespace {

// Returns `span` in the format of Mesos, such as `5secs` or `1500ms`.
std::string duration_text(Duration span) {
  constexpr std::array<NamedUnit, 3> kUnits{
      {{seconds(1).ns, "secs"}, {1'000'000, "ms"}, {1, "ns"}}};
  return span.ns == 0 ? "0secs" : exact_text(magnitude(span.ns), kUnits);
}

}  // namespace

std::vector<std::string> task_variables(const SandboxLocation& place, const TaskInfo& task,
                                        const std::optional<HostLauncher::Access>& access) {
  std::vector<std::string> variables{
      "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"};
  // A standalone container has no framework, and gets only PATH.
  if (place.framework.empty()) return variables;
  variables.insert(variables.end(),
                   {"MESOS_FRAMEWORK_ID=" + place.framework, "MESOS_SLAVE_ID=" + place.agent,
                    "MESOS_EXECUTOR_ID=" + place.executor});
  if (task.command) variables.push_back("MESOS_TASK_ID=" + task.name.str());
  if (!task.role.empty()) variables.push_back("MESOS_ALLOCATION_ROLE=" + task.role.str());
  if (access) {
    variables.push_back("MESOS_SLAVE_PID=" + access->pid);
    variables.push_back("MESOS_AGENT_ENDPOINT=" + access->endpoint);
  }
  return variables;
}

void add_executor_variables(const RunTask& run, Duration patience,
                            std::vector<std::string>& variables) {
  variables.insert(variables.end(),
                   {"MESOS_EXECUTOR_SHUTDOWN_GRACE_PERIOD=" + duration_text(run.task->kill_grace),
                    std::string("MESOS_CHECKPOINT=") + (run.checkpoint ? "1" : "0"),
                    "MESOS_RECOVERY_TIMEOUT=" + duration_text(patience),
                    "MESOS_SUBSCRIPTION_BACKOFF_MAX=2secs"});
}

}  // namespace meseta
