#include "backends/linux/daemon/pages/agent_pages.hpp"

#include <functional>
#include <set>
#include <string>
#include <utility>

#include "backends/linux/daemon/pages/agent_state_page.hpp"
#include "backends/linux/daemon/pages/container_page.hpp"
#include "backends/linux/daemon/pages/metrics_page.hpp"
#include "backends/linux/daemon/pages/network_statistics.hpp"
#include "backends/linux/daemon/pages/page.hpp"
#include "backends/linux/daemon/pages/volumes_page.hpp"
#include "backends/linux/io/coordination/store_url.hpp"
#include "engine/resources/bare.hpp"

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
  // Name only the first master. Any master works for tools, because a standby redirects them to the
  // leader.
  const std::string master = info.master.substr(0, info.master.find(','));
  // If `master` is still the URL of ZooKeeper or etcd, the agent has not found a master there yet.
  if (!is_store_url(master)) {
    json.key("master_hostname")
        .text(master.empty() ? info.hostname : master.substr(0, master.rfind(':')));
  }
  write_agent_capabilities(json);
  if (agent.drain()) write_drain_config(*agent.drain(), json.key("drain_config"));
  json.key("resource_providers").raw("[]");
  json.key("registered").boolean(agent.registered());
  if (const std::string why = info.agent_status().degraded; !why.empty()) {
    json.key("degraded").text(why);
  }
  write_time("start_time", since, json);
  json.key("resources");
  write_resources(agent.total(), json);
  json.key("attributes");
  write_attributes(agent.attributes(), json);
  write_domain(info.domain, json);
  if (info.flags.contains("log_dir")) json.key("log_dir").text(info.flags.at("log_dir"));
  json.key("flags").open_object();
  for (const auto& [name, value] : info.flags) json.key(name).text(value);
  json.close();
}

// Returns the resources that are in use on the agent, with their reservations. The agent tracks its
// free resources without reservations, so the reserved part is taken from its tasks.
Resources allocated_on(const Agent& agent) {
  Resources reserved;
  for (const RunTask& run : agent.launched()) reserved += run.task->resources->reserved();
  Resources others = bare(agent.total().non_shared());
  others.subtract_saturating(agent.free());
  others.subtract_saturating(bare(reserved.non_shared()));
  return others + reserved;
}

// Writes the agent's reserved and unreserved resources. A reservation reveals its role, so it is
// left out unless `roles` permits the reader to see that role.
void write_agent_reservations(const Agent& agent, const Approver& roles, JsonWriter& json) {
  const auto is_visible = [&](const Resource& resource) {
    return !resource.reserved() || roles.permits({.value = resource.reservations->back().role});
  };
  const Resources total = agent.total().filter(is_visible);
  write_reservations(total, "", json);
  write_reservations(total, "_full", json);
  write_reservations(allocated_on(agent).filter(is_visible), "_allocated", json);
}

// Removes from `runs` the containers that `viewer` may not see. Unless `by_task` is set, a task
// group is shown as one sum, which reveals something about each of its tasks. So the whole group is
// removed if any of its tasks is hidden.
void hide_containers(const Approver& viewer, bool by_task, std::vector<RunTask>& runs) {
  std::set<TaskId> groups;
  std::erase_if(runs, [&](const RunTask& run) {
    if (viewer.permits({.value = run.task->user, .container = {}})) return false;
    if (GroupUsage::is_member(*run.task)) groups.insert({run.framework, run.task->executor->name});
    return true;
  });
  if (by_task) return;
  std::erase_if(runs, [&](const RunTask& run) {
    return GroupUsage::is_member(*run.task) &&
           groups.contains({run.framework, run.task->executor->name});
  });
}

}  // namespace

void write_status_metrics(const AgentStatus& status, MetricWriter& out) {
  out.add(
      {"slave/recovery_time_secs", "agent_recovery_seconds", "Time that recovery took at startup."},
      {}, status.recovery, seconds(1));
  out.add({"slave/degraded", "agent_degraded",
           "1 if the disk is full or the checkpoint cannot be written."},
          {}, std::uint64_t{status.degraded.empty() ? 0U : 1U});
  constexpr Metric kVolumes{"slave/volumes_{state}", "agent_volumes",
                            "Persistent volumes by their state."};
  out.add(kVolumes, {"ready"}, status.volumes_ready);
  out.add(kVolumes, {"missing"}, status.volumes_missing);
  out.add(kVolumes, {"unknown"}, status.volumes_unknown);
  constexpr Metric kRates{
      "port_mapping/per_cpu_{direction}_rate_limit", "agent_rate_per_cpu_bytes",
      "Bytes per second that a container gets for each CPU, or 0 if there is no such limit."};
  out.add(kRates, {"egress"}, status.egress_per_cpu);
  out.add(kRates, {"ingress"}, status.ingress_per_cpu);
  constexpr Metric kFetches{"containerizer/fetcher/task_fetches_{outcome}", "agent_fetches_total",
                            "Launches that fetched files, by fetch outcome."};
  out.add(kFetches, {"succeeded"}, status.fetches_succeeded);
  out.add(kFetches, {"failed"}, status.fetches_failed);
  out.add({"containerizer/fetcher/cache_size_total_bytes", "agent_fetcher_cache_limit_bytes",
           "Maximum size of one user's fetcher cache."},
          {}, status.cache_bytes_max);
  out.add({"containerizer/fetcher/cache_size_used_bytes", "agent_fetcher_cache_bytes",
           "Size of the fetcher caches of all users."},
          {}, status.cache_bytes);
  out.add({"containerizer/mesos/container_destroy_errors", "agent_destroy_errors_total",
           "Failures to end the processes of a container."},
          {}, status.destroy_errors);
  out.add({"containerizer/mesos/provisioner/remove_container_errors", "agent_cleanup_errors_total",
           "Failures to clean up after a container."},
          {}, status.cleanup_errors);
  constexpr Metric kRemovals{"gc/path_removals_{outcome}", "agent_sandbox_removals_total",
                             "Attempts to remove a sandbox."};
  out.add(kRemovals, {"succeeded"}, status.sandboxes_removed);
  out.add(kRemovals, {"failed"}, status.sandbox_removals_failed);
  out.add({"gc/path_removals_pending", "agent_sandboxes_pending",
           "Sandboxes of ended tasks that are not old enough to be removed."},
          {}, status.sandboxes_pending);
  out.add({"slave/executor_directory_max_allowed_age_secs", "agent_sandbox_age_limit_seconds",
           "Age at which the sandbox of an ended task is removed."},
          {}, status.sandbox_age_max, seconds(1));
}

std::shared_ptr<AgentStatePage> begin_agent_state(const Agent& agent, std::size_t index,
                                                  const DaemonInfo& info,
                                                  const AgentStateSources& sources) {
  const auto approver = [&](Action action) {
    return sources.authorizer.approver(sources.reader, action);
  };
  auto page = std::make_shared<AgentStatePage>(
      agent,
      AgentStatePage::Reader{.frameworks = approver(Action::ViewFrameworks),
                             .executors = approver(Action::ViewExecutors),
                             .tasks = approver(Action::ViewTasks)},
      std::bind_front(info.task_changes, sources.node), sources.clock);
  page->set_completed_max(info.completed_executors_max);
  write_agent(agent, index, info, sources.since, page->json());
  write_agent_reservations(agent, approver(Action::ViewRoles), page->json());
  return page;
}

std::optional<AnyPage> AgentPages::get(std::string_view path, std::size_t agent,
                                       const DaemonInfo& info, const Subject& reader,
                                       const ContainerQuery& query) {
  if (agent >= agents_.size()) return std::nullopt;
  if (path == "/state") return state(agent, info, reader);
  if (const auto format = metric_format_of(path)) return metrics(agent, info, *format);
  if (path == "/readyz")
    return readiness(agents_[agent]->registered(), "The agent is not registered with a master");
  if (path == "/volumes" && info.volumes != nullptr) {
    return volumes_page(*info.volumes, agent, authorizer_.approver(reader, Action::ViewRoles));
  }
  if (path == "/monitor/statistics") return containers(agent, nullptr, {.by_task = query.by_task});
  if (path != "/containers") return std::nullopt;
  if (!query.container.empty() && !(query.framework.empty() && query.executor.empty())) {
    return refused(400, "container_id: cannot be combined with framework_id or executor_id");
  }
  if (!query.executor.empty() && query.framework.empty()) {
    return refused(400, "executor_id: requires framework_id");
  }
  return containers(agent, &reader, query);
}

DiskPage AgentPages::state(std::size_t agent, const DaemonInfo& info, const Subject& reader) const {
  const auto page = begin_agent_state(*agents_[agent], agent, info,
                                      {authorizer_, reader, nodes_[agent], clock_, since_});
  return [page, files = files_, agent] {
    page->set_sandboxes(files.list(agent));
    HttpResponse response = json_response({});
    response.next_part = [page](std::string& text) { return page->write(text); };
    return response;
  };
}

AnyPage AgentPages::metrics(std::size_t agent, const DaemonInfo& info, MetricFormat format) const {
  const auto out = std::make_shared<MetricWriter>(format);
  metrics_->write(*agents_[agent], nodes_[agent], clock_.now() - since_, *out);
  write_status_metrics(info.agent_status(), *out);
  info.security_metrics(*out);
  const auto networks = launcher_.networks(nodes_[agent]);
  const DiskPage finish = [out, networks] {
    write_network_metrics(networks, *out);
    HttpResponse response{.headers = {{"Content-Type", media_type_of(out->format())}}};
    out->finish(response.body);
    return response;
  };
  return networks.empty() ? AnyPage(finish()) : AnyPage(finish);
}

PendingPage AgentPages::containers(std::size_t agent, const Subject* viewer,
                                   const ContainerQuery& query) {
  const auto page =
      std::make_shared<ContainerPage>(ContainerPage{.runs = agents_[agent]->launched(),
                                                    .containers = {},
                                                    .now = clock_.now(),
                                                    .with_status = viewer != nullptr,
                                                    .query = query});
  GroupUsage* const groups = query.by_task ? nullptr : &groups_[agent];
  if (groups != nullptr) groups->update_groups(page->runs, launcher_, nodes_[agent]);
  if (viewer != nullptr) {
    hide_containers(authorizer_.approver(*viewer, Action::ViewContainers), query.by_task,
                    page->runs);
  }
  return [page, groups, node = nodes_[agent],
          &launcher = launcher_](std::function<void(DiskPage)> done) {
    std::vector<TaskId> tasks;
    for (const RunTask& run : page->runs) tasks.push_back({run.framework, run.task->name});
    launcher.describe(node, tasks, [page, groups, done = std::move(done)](auto containers) {
      page->containers = std::move(containers);
      if (groups != nullptr) groups->merge(*page);
      done([page] { return page->make(); });
    });
  };
}

}  // namespace meseta
