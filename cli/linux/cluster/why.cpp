// `meseta why`: the master's reason why a task, a framework or a role receives nothing.
#include "backends/linux/os/percent.hpp"
#include "cli/linux/cluster/cluster.hpp"
#include "cli/linux/cluster/known_task.hpp"
#include "cli/linux/cluster/master_command.hpp"
#include "cli/linux/cluster/service_logs.hpp"
#include "engine/base/try.hpp"
#include "services/stack.hpp"
#include "text/screen.hpp"

namespace meseta::cli {

namespace {

// The master does not know a service that has neither an instance nor a demand.
std::string services_hint(MasterQuery& master) {
  const auto id = find_framework(master, services::kFrameworkName);
  if (!id) return {};
  const auto answer = master.get("/why", "framework_id=" + percent_encoded(*id));
  if (!answer) return {};
  // That is said of a role in which nothing waits.
  if (text_in(*answer, "reason") == "demand_met") return ". If it is a service, see `meseta ps`.";
  return ". If it is a service, see `meseta ps`. " + without_controls(text_in(*answer, "sentence"));
}

Result<std::string> explain(MasterQuery& master, const Flags& flags) {
  const std::string& task = flags.argument();
  const auto role = flags.get("role");
  const auto framework = flags.get("framework");
  if (role.has_value() == (framework || !task.empty())) {
    return refuse("expected one of TASK, --framework FRAMEWORK and --role ROLE");
  }
  std::vector<std::string> query;
  if (role) query.push_back("role=" + percent_encoded(*role));
  if (!task.empty()) query.push_back("task_id=" + percent_encoded(task));
  if (framework) {
    const auto id = find_framework(master, *framework);
    TRY(id);
    query.push_back("framework_id=" + percent_encoded(*id));
  }
  auto answer = master.get("/why", separated(query, "&"));
  if (!answer && answer.error().message.starts_with("Unknown task")) {
    const std::string instance = newest_instance_query(master, services::kFrameworkName, task);
    if (instance.empty()) return refuse(answer.error().message + services_hint(master));
    answer = master.get("/why", instance);
  }
  TRY(answer);
  return flags.has("json") ? shown_json(master.body()) : report_line(text_in(*answer, "sentence"));
}

}  // namespace

Command why_command() {
  return command_of<explain>(
      {.command = "why",
       .argument = "TASK",
       .argument_optional = true,
       .summary = "Explain why a task, a framework or a role receives nothing.",
       .about = "TASK can also be a service of `meseta up`, or a shape that a framework asks for.",
       .flags = {{.name = "framework",
                  .value = "FRAMEWORK",
                  .help = "Id or name of the framework to explain, or of the task's framework."},
                 {.name = "role", .value = "ROLE", .help = "Role to explain."},
                 json_flag()}},
      Purpose::Inspect);
}

}  // namespace meseta::cli
