// `meseta ps`: shows the services and jobs, or the instances of one.
#include <algorithm>

#include "cli/flags/exit_status.hpp"
#include "cli/linux/services/scheduler_client.hpp"
#include "cli/linux/services/services.hpp"
#include "engine/base/try.hpp"
#include "text/json_writer.hpp"
#include "text/page_values.hpp"
#include "text/screen.hpp"
#include "text/utc_time.hpp"

namespace meseta::cli {

namespace {

using Statuses = std::vector<services::ServiceStatus>;

const CommandLine kPsLine{.command = "ps",
                          .argument = "SERVICE",
                          .argument_optional = true,
                          .summary = "List the services and jobs, or the instances of one.",
                          .flags = {{.name = "json", .help = "Print JSON, with all instances."}}};

Rows service_rows(const Statuses& all) {
  Rows rows{{"NAME", "STATE", "VERSION", "HEALTHY", "DETAIL"}};
  for (const services::ServiceStatus& one : all) {
    std::vector<std::string> details;
    if (!one.detail.empty()) details.push_back(one.detail);
    if (one.next_run != kTimeMax) details.push_back("next run at " + utc_text(one.next_run.ns));
    rows.push_back({one.name, one.state, std::to_string(one.version),
                    one.job ? "-" : std::to_string(one.healthy) + "/" + std::to_string(one.wanted),
                    separated(details, "; ")});
  }
  return rows;
}

Rows instance_rows(const services::ServiceStatus& service) {
  Rows rows{{"TASK", "STATE", "VERSION", "AGENT", "PORTS"}};
  for (const services::InstanceStatus& one : service.instances) {
    std::vector<std::string> ports;
    ports.reserve(one.ports.size());
    for (const services::Port& port : one.ports) {
      ports.push_back(one.address + ":" + std::to_string(port.host) + (port.udp ? "/udp" : ""));
    }
    rows.push_back(
        {one.task, one.state, std::to_string(one.version), one.hostname, separated(ports, ",")});
  }
  return rows;
}

void write_instance(const services::InstanceStatus& instance, JsonWriter& json) {
  json.open_object(JsonWriter::Shape::Flat);
  json.key("task").text(instance.task);
  json.key("state").text(instance.state);
  json.key("version").number(instance.version);
  json.key("hostname").text(instance.hostname);
  json.key("address").text(instance.address);
  json.key("ports").open_array();
  for (const services::Port& port : instance.ports) json.number(port.host);
  json.close();
  json.close();
}

std::string report_json(const ServicesReport& report) {
  std::string text;
  JsonWriter json(text);
  json.open_object();
  json.key("framework_id").text(report.framework.id);
  json.key("problems").open_array();
  for (const std::string& problem : report.problems) json.text(problem);
  json.close();
  json.key("services").open_array();
  for (const services::ServiceStatus& one : report.services) {
    json.open_object();
    json.key("name").text(one.name);
    json.key("job").boolean(one.job);
    json.key("state").text(one.state);
    json.key("version").number(one.version);
    json.key("wanted").number(one.wanted);
    json.key("healthy").number(one.healthy);
    json.key("detail").text(one.detail);
    if (one.next_run != kTimeMax) json.key("next_run").text(utc_text(one.next_run.ns));
    json.key("instances").open_array();
    for (const services::InstanceStatus& instance : one.instances) write_instance(instance, json);
    json.close();
    json.close();
  }
  json.close();
  json.close();
  return text + "\n";
}

Result<std::string> ps_text(const Flags& flags) {
  const auto folder = state_folder_in(flags);
  TRY(folder);
  auto report = folder->report();
  TRY(report);
  if (!report->services.empty() && !folder->has_scheduler()) {
    report->problems = {
        "no scheduler runs, so this may be out of date; start it with `meseta up -d`"};
  }
  const std::string& name = flags.argument();
  if (!name.empty()) {
    std::erase_if(report->services, [&](const auto& one) { return one.name != name; });
    if (report->services.empty()) return refuse("unknown service '" + name + "'; see `meseta ps`");
  }
  if (flags.has("json")) return shown_json(report_json(*report));
  for (const std::string& problem : report->problems) complain(without_controls(problem));
  constexpr std::size_t kColumns = 5;
  return shown_table(
      name.empty() ? service_rows(report->services) : instance_rows(report->services.front()),
      kColumns);
}

int ps(const Flags& flags) {
  const auto text = ps_text(flags);
  return text ? print_out(*text, Met) : bad_input(without_controls(text.error().message));
}

}  // namespace

Command ps_command() {
  static const CommandLine kLine = with_state_folder(kPsLine);
  return {Purpose::Services, &kLine, ps};
}

}  // namespace meseta::cli
