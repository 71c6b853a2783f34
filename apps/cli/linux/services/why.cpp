// `meseta why` asks the master why a task, a service, a framework or a role receives no resources.
#include "backends/linux/io/os/percent.hpp"
#include "backends/linux/services/common/status_json.hpp"
#include "cli/linux/cluster/known_task.hpp"
#include "cli/linux/cluster/master_command.hpp"
#include "cli/linux/services/named_service.hpp"
#include "cli/linux/services/namespace_client.hpp"
#include "cli/linux/services/service_tasks.hpp"
#include "cli/linux/services/services.hpp"
#include "cli/linux/services/warning_lines.hpp"
#include "engine/base/try.hpp"
#include "services/report/released_texts.hpp"
#include "services/stack.hpp"
#include "text/screen.hpp"

namespace meseta::cli {

namespace {

// Returns a hint to append to the error for an unknown task. The name could be a service, because
// the master does not know a service that has neither an instance nor a demand.
std::string services_hint(MasterQuery& master) {
  const auto id = find_framework(master, services::kFrameworkName);
  if (!id) return {};
  const auto answer = master.get("/why", "framework_id=" + percent_encoded(*id));
  if (!answer) return {};
  // The reason `demand_met` means that nothing in the role is waiting, so its sentence is left out.
  if (text_in(*answer, "reason") == "demand_met") return ". If it is a service, see `meseta ps`.";
  return ". If it is a service, see `meseta ps`. " + without_controls(text_in(*answer, "sentence"));
}

// Returns the master's explanation for a service. It asks about the service's demand first. If
// there is no demand, it asks about the framework if instances are waiting for resources, and
// otherwise about the newest instance.
Result<Json> allocators_reason(MasterQuery& master, const NamedService& service,
                               const std::string& name) {
  const std::string framework = "framework_id=" + percent_encoded(service.framework);
  auto demand = master.get("/why", framework + "&task_id=" + percent_encoded(name));
  TRY(demand);
  const bool is_unknown = json_at(*demand, "task_unknown")
                              ? is_set(*demand, "task_unknown")
                              : services::says_task_is_unknown(text_in(*demand, "sentence"));
  if (!is_unknown) return demand;
  if (service.status && service.status->waiting > 0) return master.get("/why", framework);
  const auto tasks = service_tasks(master, service.framework, name);
  TRY(tasks);
  for (const ServiceTask& task : *tasks) {
    if (task.id == task.instance)
      return master.get("/why", framework + "&task_id=" + percent_encoded(task.id));
  }
  return refuse("the service has no tasks, and is not asking for resources");
}

std::string service_reason_json(const services::ServiceStatus& status, const Result<Json>& reason) {
  std::string text;
  JsonWriter json(text);
  json.open_object();
  if (reason) {
    for (const auto& [key, value] : members_in(*reason, ""))
      json.key(key).raw(simdjson::minify(value));
  }
  write_status(status, json.key("service"), false);
  json.close();
  return shown_json(text + "\n");
}

// Returns the explanation for the service that the command's argument names, or an empty string if
// there is no such service.
Result<std::string> explain_service(MasterQuery& master, const Flags& flags) {
  const auto service = find_service(master, flags);
  TRY(service);
  const auto reason = allocators_reason(master, *service, flags.argument());
  const std::string sentence = reason ? report_line(text_in(*reason, "sentence")) : "";
  const auto& status = service->status;
  if (!status || status->name != flags.argument()) {
    return reason && flags.has("json") ? shown_json(master.body()) : sentence;
  }
  if (flags.has("json")) return service_reason_json(*status, reason);
  std::string text = report_line(to_string(*status));
  for (const std::string& problem : service->problems) text += report_line(problem);
  text += sentence;
  for (const std::string& line : WarningLines().next({&*status})) text += report_line(line);
  return text;
}

Result<std::string> explain(MasterQuery& master, const Flags& flags) {
  const std::string& task = flags.argument();
  const auto role = flags.get("role");
  if (role.has_value() == (flags.has("framework") || flags.has("namespace") || !task.empty())) {
    return refuse("expected one of TASK, --framework FRAMEWORK and --role ROLE");
  }
  const auto framework = role ? "" : framework_of_task(master, flags);
  TRY(framework);
  if (!task.empty() && !find_task(master, task, *framework) && master.status() == 200) {
    auto text = explain_service(master, flags);
    if (!text || !text->empty()) return text;
  }
  std::vector<std::string> query;
  if (role) query.push_back("role=" + percent_encoded(*role));
  if (!task.empty()) query.push_back("task_id=" + percent_encoded(task));
  if (!framework->empty()) {
    const auto id = find_framework(master, *framework);
    TRY(id);
    query.push_back("framework_id=" + percent_encoded(*id));
  }
  const auto answer = master.get("/why", join_texts(query, "&"));
  // Without a role or a framework in the query, status 404 can only mean that the task is unknown.
  if (master.status() == 404 && !role && framework->empty()) {
    return refuse(answer.error().message + services_hint(master));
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
       .summary = "Explain why a task, a framework or a role gets no resources.",
       .about = "TASK can also be a service from `meseta up`, or a task shape that a framework "
                "asks for. For a service, the reason that its scheduler reports is shown first.",
       .flags = {{.name = "framework",
                  .value = "FRAMEWORK",
                  .help = "Id or name of the framework to explain, or of the task's framework."},
                 {.name = "role", .value = "ROLE", .help = "Role to explain."},
                 namespace_flag(),
                 json_flag()}},
      Purpose::Inspect);
}

}  // namespace meseta::cli
