#include "backends/linux/pages/agent_pages.hpp"

#include <string>
#include <utility>

#include "api/version.hpp"
#include "backends/linux/pages/agent_state_page.hpp"
#include "backends/linux/pages/container_page.hpp"
#include "backends/linux/pages/network_statistics.hpp"
#include "backends/linux/pages/page.hpp"

namespace meseta {

namespace {

void write_agent(const Agent& agent, std::size_t index, const DaemonInfo& info, Time since,
                 JsonWriter& json) {
  json.key("version").text(api::kMesosVersion);
  if (agent.id().valid()) json.key("id").text(to_string(agent.id()));
  json.key("hostname").text(info.agent_hostname);
  json.key("pid").text("slave(" + std::to_string(index + 1) + ")@" + info.ip + ":" +
                       std::to_string(info.port));
  if (!info.master.empty()) json.key("master").text(info.master);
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

void write_agent_metrics(const Agent& agent, JsonWriter& json) {
  constexpr unsigned kDecimals = 3;
  json.key("slave/registered").number(agent.registered() ? 1 : 0);
  const Quantities total = agent.total().scalars();
  const Quantities free = agent.free().scalars();
  for (const KnownName name : {KnownName::Cpus, KnownName::Gpus, KnownName::Mem, KnownName::Disk}) {
    const std::string key = "slave/" + std::string(ResourceName(name).view());
    const std::int64_t all = total.get(name).milli;
    const std::int64_t used = total.get(name).without(free.get(name)).milli;
    json.key(key + "_total").fixed(all, kDecimals);
    json.key(key + "_used").fixed(used, kDecimals);
    json.key(key + "_percent").fixed(all == 0 ? 0 : used * 1'000 / all, kDecimals);
  }
}

}  // namespace

std::optional<AnyPage> AgentPages::get(std::string_view path, std::size_t agent,
                                       const DaemonInfo& info, const Subject& reader) const {
  if (agent >= agents_.size()) return std::nullopt;
  if (path == "/state") return state(agent, info, reader);
  if (path == "/metrics/snapshot") return metrics(agent);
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
      clock_);
  write_agent(*agents_[agent], agent, info, since_, page->json());
  return [page, files = files_, agent] {
    page->set_sandboxes(files.list(agent));
    HttpResponse response = json_response({});
    response.rest = [page](std::string& text) { return page->write(text); };
    return response;
  };
}

AnyPage AgentPages::metrics(std::size_t agent) const {
  struct Draft {
    std::string body;
    JsonWriter json{body};
  };
  const auto draft = std::make_shared<Draft>();
  draft->json.open_object();
  write_time("slave/uptime_secs", Time{(clock_.now() - since_).ns}, draft->json);
  write_agent_metrics(*agents_[agent], draft->json);
  write_machine(draft->json);
  const auto networks = launcher_.networks(nodes_[agent]);
  const DiskPage finish = [draft, networks] {
    write_network_metrics(networks, draft->json);
    draft->json.close();
    return json_response(std::move(draft->body));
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
