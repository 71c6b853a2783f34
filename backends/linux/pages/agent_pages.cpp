#include "backends/linux/pages/agent_pages.hpp"

#include <string>
#include <utility>

#include "backends/linux/pages/agent_state_page.hpp"
#include "backends/linux/pages/container_page.hpp"
#include "backends/linux/pages/metrics_page.hpp"
#include "backends/linux/pages/network_statistics.hpp"
#include "backends/linux/pages/page.hpp"

namespace meseta {

namespace {

void write_agent(const Agent& agent, std::size_t index, const DaemonInfo& info, Time since,
                 JsonWriter& json) {
  write_version(json);
  if (agent.id().valid()) json.key("id").text(to_string(agent.id()));
  json.key("hostname").text(info.agent_hostname);
  json.key("pid").text("slave(" + std::to_string(index + 1) + ")@" + info.ip + ":" +
                       std::to_string(info.port));
  if (!info.master.empty()) json.key("master").text(info.master);
  // Any master will do for tools, as a standby redirects them.
  const std::string master = info.master.substr(0, info.master.find(','));
  json.key("master_hostname")
      .text(master.empty() ? info.hostname : master.substr(0, master.rfind(':')));
  write_agent_capabilities(json);
  if (agent.drain()) write_drain_config(*agent.drain(), json.key("drain_config"));
  json.key("resource_providers").raw("[]");
  json.key("registered").boolean(agent.registered());
  write_time("start_time", since, json);
  json.key("resources");
  write_resources(agent.total(), json);
  json.key("attributes");
  write_attributes(agent.attributes(), json);
  write_domain(info.domain, json);
  json.key("flags").open_object();
  for (const auto& [name, value] : info.flags) json.key(name).text(value);
  json.close();
}

// Reservations name their roles, so `roles` decides which of them the reader sees.
void write_agent_reservations(const Agent& agent, const Approver& roles, JsonWriter& json) {
  Resources resources = agent.total().filter([&](const Resource& resource) {
    return !resource.reserved() || roles.permits({.value = resource.reservations->back().role});
  });
  write_reservations(resources, "", json);
  write_reservations(resources, "_full", json);
  resources.subtract_saturating(agent.free());
  write_reservations(resources, "_allocated", json);
}

}  // namespace

std::optional<AnyPage> AgentPages::get(std::string_view path, std::size_t agent,
                                       const DaemonInfo& info, const Subject& reader) const {
  if (agent >= agents_.size()) return std::nullopt;
  if (path == "/state") return state(agent, info, reader);
  if (const auto format = metric_format_of(path)) return metrics(agent, *format);
  if (path == "/readyz")
    return readiness(agents_[agent]->registered(), "The agent is not registered with a master");
  if (path == "/containers") return containers(agent, &reader);
  if (path == "/monitor/statistics") return containers(agent, nullptr);
  return std::nullopt;
}

DiskPage AgentPages::state(std::size_t agent, const DaemonInfo& info, const Subject& reader) const {
  const auto page = std::make_shared<AgentStatePage>(
      *agents_[agent],
      AgentStatePage::Reader{.frameworks = authorizer_.approver(reader, Action::ViewFrameworks),
                             .executors = authorizer_.approver(reader, Action::ViewExecutors),
                             .tasks = authorizer_.approver(reader, Action::ViewTasks)},
      [this, agent, changes = info.task_changes](const TaskId& task) {
        return changes(nodes_[agent], task);
      },
      clock_);
  write_agent(*agents_[agent], agent, info, since_, page->json());
  write_agent_reservations(*agents_[agent], authorizer_.approver(reader, Action::ViewRoles),
                           page->json());
  return [page, files = files_, agent] {
    page->set_sandboxes(files.list(agent));
    HttpResponse response = json_response({});
    response.rest = [page](std::string& text) { return page->write(text); };
    return response;
  };
}

AnyPage AgentPages::metrics(std::size_t agent, MetricFormat format) const {
  const auto out = std::make_shared<MetricWriter>(format);
  metrics_->write(*agents_[agent], nodes_[agent], clock_.now() - since_, *out);
  const auto networks = launcher_.networks(nodes_[agent]);
  const DiskPage finish = [out, networks] {
    write_network_metrics(networks, *out);
    HttpResponse response{.headers = {{"Content-Type", media_type_of(out->format())}}};
    out->finish(response.body);
    return response;
  };
  return networks.empty() ? AnyPage(finish()) : AnyPage(finish);
}

PendingPage AgentPages::containers(std::size_t agent, const Subject* viewer) const {
  const auto page =
      std::make_shared<ContainerPage>(ContainerPage{.runs = agents_[agent]->launched(),
                                                    .containers = {},
                                                    .now = clock_.now(),
                                                    .with_status = viewer != nullptr});
  if (viewer != nullptr) {
    const Approver approver = authorizer_.approver(*viewer, Action::ViewContainers);
    std::erase_if(page->runs, [&](const RunTask& run) {
      return !approver.permits({.value = run.task->user, .container = {}});
    });
  }
  return [page, node = nodes_[agent], &launcher = launcher_](std::function<void(DiskPage)> done) {
    std::vector<TaskId> tasks;
    for (const RunTask& run : page->runs) tasks.push_back({run.framework, run.task->name});
    launcher.describe(node, tasks, [page, done = std::move(done)](auto containers) {
      page->containers = std::move(containers);
      done([page] { return page->make(); });
    });
  };
}

}  // namespace meseta
