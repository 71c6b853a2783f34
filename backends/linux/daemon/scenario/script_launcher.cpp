#include "backends/linux/daemon/scenario/script_launcher.hpp"

#include "api/command.hpp"

namespace meseta {

namespace {

// Formats `span` in seconds as an argument for sleep, for example `1.000000005`.
std::string sleep_time(Duration span) {
  constexpr std::size_t kDigits = 9;
  std::string fraction = std::to_string(span.ns % seconds(1).ns);
  fraction.insert(0, kDigits - fraction.size(), '0');
  return std::to_string(span / seconds(1)) + "." + fraction;
}

}  // namespace

std::string shell_line(const TaskScript& script) {
  const std::string trap = script.lingers ? "trap '' TERM; " : "";
  switch (script.outcome) {
    case TaskScript::Outcome::Finish:
      return trap + "exec sleep " + sleep_time(script.runs);
    case TaskScript::Outcome::Fail:
      return trap + "sleep " + sleep_time(script.runs) + "; exit 1";
    case TaskScript::Outcome::Hang:
    case TaskScript::Outcome::Unhealthy:
      return trap + "exec sleep infinity";
    case TaskScript::Outcome::LaunchFail:
      return {};
  }
  return {};
}

void ScriptLauncher::launch(NodeId agent, const RunTask& run) {
  const auto script = decode_task_script(run.task->payload);
  if (!script || script->outcome == TaskScript::Outcome::LaunchFail) {
    // Pass the task on unchanged. The launch then fails, because the payload has no command.
    return launcher_->launch(agent, run);
  }
  TaskInfo task = *run.task;
  task.user = Text();
  task.payload = api::shell_payload(shell_line(*script));
  RunTask command = run;
  command.task = make_ref(std::move(task));
  command.checkpoint = false;
  launcher_->launch(agent, command);
}

}  // namespace meseta
