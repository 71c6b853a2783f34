#include "backends/linux/daemon/process/local_agents.hpp"

#include <algorithm>
#include <filesystem>
#include <system_error>
#include <utility>
#include <variant>

#include "api/command.hpp"
#include "backends/linux/containers/common/task_folder.hpp"
#include "backends/linux/containers/launcher/container_launcher.hpp"
#include "backends/linux/containers/launcher/service_unit.hpp"
#include "backends/linux/containers/volumes/local_volumes.hpp"
#include "backends/linux/daemon/endpoints/v0/executor_receiver.hpp"
#include "backends/linux/daemon/process/refilling_agent.hpp"
#include "backends/linux/io/os/folder_tree.hpp"
#include "backends/linux/io/os/machine.hpp"
#include "backends/linux/io/os/read_file.hpp"
#include "backends/linux/io/store/cluster_identity.hpp"
#include "backends/linux/services/use/use_reporter.hpp"
#include "engine/agent/checkpoint.hpp"
#include "engine/base/try.hpp"

namespace meseta {

namespace {

// Adds the cluster id to an agent identity that an earlier release has stored without one. Such an
// agent belongs to the cluster of the master in the same process.
Result<void> add_cluster(const DaemonOptions& options, std::vector<Record>& records,
                         RecordLog& log) {
  for (Record& record : records) {
    auto* const identity = std::get_if<AgentIdentity>(&record);
    if (identity == nullptr || !identity->agent.valid() || identity->cluster.valid()) continue;
    const auto cluster = ensure_cluster_id(options.work, options.cluster_id);
    TRY(cluster);
    identity->cluster = *cluster;
    return log.append(std::vector{RecordLog::encoded(record)});
  }
  return {};
}

// Splits `ports` into `agents` shares that are as equal as possible, and returns the share with
// this `index`.
Ranges own_share(const Ranges& ports, std::uint64_t index, std::uint64_t agents) {
  const std::uint64_t count = ports.count();
  std::uint64_t take = count / agents + (index < count % agents ? 1 : 0);
  std::uint64_t skip = count / agents * index + std::min(index, count % agents);
  std::vector<Range> share;
  for (const Range& range : ports.list()) {
    if (take == 0) break;
    // The offset of the range's last port. The size itself, which is one more, could overflow.
    const std::uint64_t last = range.end - range.begin;
    if (skip > last) {
      skip -= last + 1;
      continue;
    }
    const std::uint64_t begin = range.begin + std::exchange(skip, 0);
    const std::uint64_t end = begin + std::min(range.end - begin, take - 1);
    share.push_back({begin, end});
    take -= end - begin + 1;
  }
  return Ranges(std::move(share));
}

// Returns the resources of the agent with this `index`. All agents of the process use the same
// computer, so the ports are divided among them. Other resources are unchanged.
Resources own_share(const Resources& all, std::size_t index, std::uint32_t agents) {
  Resources share;
  all.for_each([&](Resource resource) {
    if (resource.name == KnownName::Ports) {
      resource.ranges = own_share(resource.ranges, index, agents);
    }
    if (!resource.empty()) share.add(resource);
  });
  return share;
}

// Warns if systemd is configured to kill all tasks, including checkpointed ones, whenever it stops
// or restarts this process.
void check_systemd_unit(const DaemonServices& services) {
  const auto service = ServiceUnit::find(read_file("/proc/self/cgroup").value_or(""));
  if (!service || !services.log.is_enabled(LogLevel::Warning)) return;
  const auto mode = std::make_shared<std::string>();
  services.reactor.run_in_background(
      Reactor::BackgroundQueue::General, [service, mode] { *mode = service->kill_mode(); },
      [service, mode, &log = services.log] {
        if (!kills_tasks(*mode)) return;
        log.write(LogLevel::Warning, "tasks_end_with_service",
                  {{"service", service->name}, {"kill_mode", *mode}});
      });
}

LocalVolumes::Listener logging_volumes(EventLog& log) {
  const auto troubled = [&log](const SurveyedVolume& one) {
    const PersistentVolume& volume = one.volume;
    if (one.state == SurveyedVolume::State::Unknown) {
      return log.write(LogLevel::Warning, "volume_unknown",
                       {{"role", volume.role}, {"id", volume.id}, {"path", one.path}});
    }
    log.write(LogLevel::Error, "volume_missing",
              {{"role", volume.role}, {"id", volume.id}, {"path", one.path}, {"why", one.why}});
  };
  return {troubled, [&log](const std::string& why) {
            log.write(LogLevel::Error, "volume_not_changed", {{"why", why}});
          }};
}

SandboxOptions sandboxes_of(const DaemonOptions& options) {
  SandboxOptions sandboxes = options.sandboxes;
  sandboxes.headroom_milli = options.sandbox_gc.headroom_milli;
  return sandboxes;
}

DriverVariables driver_variables(const DaemonOptions& options) {
  return {.java_library = options.java_library,
          .agent_ip = options.v0.enabled ? reachable_ip(options.ip) : ""};
}

std::string registration_hint(const DaemonOptions& options) {
  if (!options.v0.enabled) return "; if it speaks the v0 protocol, the agent needs --v0-api";
  return options.security.executors
             ? "; --authenticate-http-executors prevents executors from using the v0 protocol"
             : "";
}

std::vector<Ref<TaskInfo>> tasks_of_executor(const Agent& agent, FrameworkId framework,
                                             const Text& process) {
  std::vector<Ref<TaskInfo>> tasks;
  for (const CustomExecutor& executor : agent.custom_executors().all()) {
    if (executor.framework != framework || process_name(executor.info->name) != process) continue;
    for (const CustomExecutor::Task& task : executor.tasks) tasks.push_back(task.info);
  }
  return tasks;
}

}  // namespace

LocalAgents::LocalAgents(const DaemonServices& services, const DaemonOptions& options,
                         const Containerizers::Factory& containerizers,
                         std::function<void(const ContainerEvent&)> observe)
    : services_(services),
      options_(options),
      status_{
          .cache_bytes_max = static_cast<std::uint64_t>(options.sandboxes.fetch_cache_bytes_max),
          .sandbox_age_max = SandboxGc::age_max(options.sandbox_gc, 0)},
      launcher_(options.launcher
                    ? options.launcher(services.reactor)
                    : std::make_unique<ContainerLauncher>(
                          services.reactor, options.init, options.recovery_timeout, containerizers,
                          sandboxes_of(options), counting_observer(std::move(observe)),
                          options.hook, driver_variables(options))),
      transport_(services.router, services.reactor.loop().dispatcher().bodies(), *launcher_),
      sandbox_gc_(services.reactor, options.sandbox_gc,
                  [this](const SandboxGc::Run& run) {
                    count(run);
                    measure_caches();
                  }),
      health_(services, sandbox_gc_),
      executors_(services.reactor, services.router, *launcher_, options.security.executors) {
  volumes_ = std::make_shared<LocalVolumes>(services.reactor, options.sandbox_gc.interval,
                                            logging_volumes(services.log));
  transport_.set_registration_hint(registration_hint(options));
  transport_.set_tasks([this](NodeId node, const TaskId& task) {
    const auto found = std::ranges::find(nodes_, node);
    return found == nodes_.end() ? nullptr : agents_[found - nodes_.begin()]->find_task(task);
  });
  launcher_->add_listener(transport_.listener());
  services.reactor.loop().attach_volumes(*volumes_);
  launcher_->on_full_disk([this](std::function<void()> done) { sandbox_gc_.run(std::move(done)); });
}

LocalAgents::~LocalAgents() {
  for (const NodeId node : nodes_) launcher_->remove_agent(node);
}

Result<std::string> LocalAgents::add(const DaemonInfo& info) {
  const Time begin = services_.reactor.clock().now();
  const std::size_t index = agents_.size();
  const std::string folder = options_.work + "/agents/" + std::to_string(index);
  std::error_code error;
  std::filesystem::create_directories(folder, error);
  if (error) return refuse(folder + ": " + error.message());
  const std::string checkpoint = folder + "/checkpoint.db";
  auto log = RecordLog::open(
      checkpoint,
      {.strict = options_.strict,
       .reserve_bytes = static_cast<std::uint64_t>(options_.disk_reserve_bytes) / options_.agents,
       .compact = compact_checkpoint});
  TRY(log);
  if ((*log)->replaced()) {
    services_.log.write(LogLevel::Error, "records_damaged", {{"file", checkpoint}});
    // The agent has no record of its earlier tasks, so have the launcher kill them in join().
    for (const TaskFolder& task : TaskFolder::leftovers(folder, true)) task.end_with_agent();
  }
  auto records = (*log)->read_compacted();
  if (!records) return refuse(checkpoint + ": " + records.error().message);
  if (options_.master.empty()) {
    if (auto added = add_cluster(options_, *records, **log); !added) {
      return refuse(checkpoint + ": " + added.error().message);
    }
  }
  const auto tokens = ExecutorTokens::load_or_create(folder);
  TRY(tokens);
  auto described = agent_info(index, info);
  TRY(described);

  AgentOptions chosen = options_.agent;
  chosen.info = *std::move(described);
  chosen.executor_grace = api::grace_of;
  chosen.keeps_volumes = true;
  Loop& loop = services_.reactor.loop();
  auto new_agent = std::make_unique<RefillingAgent>(std::move(chosen), services_, *launcher_);
  const NodeId node = nodes_.emplace_back(new_agent->node());
  Agent& agent = *agents_.emplace_back(std::move(new_agent));
  const std::uint32_t openings = (*log)->openings();
  services_.store.add_node(node, *std::move(log));
  services_.store.retry_failed_writes(node);
  health_.add(node, folder);
  services_.side.add_local_agent(node);
  // Executors get the listening address, as this machine may not reach the advertised address.
  const std::string endpoint = reachable_ip(options_.ip) + ":" + std::to_string(options_.port);
  const HostLauncher::Access access{
      .endpoint = endpoint,
      .pid = "slave(" + std::to_string(index + 1) + ")@" + endpoint,
      .tokens = *tokens,
      .tasks_of = std::bind_front(tasks_of_executor, std::cref(agent))};
  TRY(launcher_->add_agent(node, folder, access));
  volumes_->add_agent(node, agent, folder, *records);
  if (index == 0 && !options_.launcher) check_systemd_unit(services_);
  transport_.set_ip(info.ip);
  transport_.set_ip6(options_.ip6);
  executors_.add(node, *tokens);
  TRY(receive_v0(access.pid, folder));
  const DownloadCaches kept = ContainerLauncher::kept_files(options_.sandboxes, folder);
  sandbox_gc_.add(folder, kept);
  caches_.insert(kept.fetched);
  status_.recovery = status_.recovery + (services_.reactor.clock().now() - begin);
  loop.post(
      node,
      Boot{Boot::Role::Agent, static_cast<std::uint32_t>(index), openings, *std::move(records)},
      services_.reactor.clock().now());
  TRY(start_measuring(agent, node, folder));
  return std::string(folder);
}

Result<void> LocalAgents::start_measuring(Agent& agent, NodeId node, const std::string& folder) {
  use_reporters_.push_back(std::make_unique<UseReporter>(
      UseReporter::Options{services_.reactor, services_.side, *launcher_, agent, node, folder}));
  return oversubscriptions_
      .emplace_back(services_, *launcher_, agent, node, options_.oversubscription)
      .start();
}

Result<void> LocalAgents::receive_v0(const std::string& pid, const std::string& folder) {
  if (services_.messenger == nullptr) return {};
  const auto own = Pid::parse(pid);
  if (!own) return refuse("--v0-api: " + own.error().message);
  v0_executors_.push_back(std::make_unique<ExecutorReceiver>(
      RemoteExecutor::Host{services_.reactor, services_.router, *launcher_, nodes_.back()},
      *agents_.back(), *services_.messenger, services_.log,
      ExecutorReceiver::Options{
          .pid = *own,
          .work = folder,
          .tokens_required = options_.security.executors,
          .reconnect_timeout = options_.agent.executor_reregistration_timeout}));
  return {};
}

AgentStatus LocalAgents::status() const {
  AgentStatus status = status_;
  status.degraded = health_.problem();
  status.volumes_ready = volumes_->count(SurveyedVolume::State::Ready);
  status.volumes_missing = volumes_->count(SurveyedVolume::State::Missing);
  status.volumes_unknown = volumes_->count(SurveyedVolume::State::Unknown);
  if (const PortMappingOptions& mapping = options_.containers.port_mapping;
      !mapping.ephemeral_ports.empty()) {
    status.egress_per_cpu = static_cast<std::uint64_t>(mapping.egress.per_cpu);
    status.ingress_per_cpu = static_cast<std::uint64_t>(mapping.ingress.per_cpu);
  }
  return status;
}

ContainerObserver LocalAgents::counting_observer(ContainerObserver next) {
  return [this, next = std::move(next)](const ContainerEvent& event) {
    const std::string& step = event.step.name;
    const bool failed = !event.step.failure.empty();
    if (step == "fetch") ++(failed ? status_.fetches_failed : status_.fetches_succeeded);
    if (step == "destroy" && failed) ++status_.destroy_errors;
    if (step == "cleanup" && failed) ++status_.cleanup_errors;
    next(event);
  };
}

void LocalAgents::count(const SandboxGc::Run& run) {
  status_.sandboxes_removed += run.removed;
  status_.sandbox_removals_failed += run.failed;
  status_.sandboxes_pending = run.pending;
  status_.sandbox_age_max = run.age_max;
  if (!run.failure.empty() && std::exchange(removal_failure_, run.failure) != run.failure) {
    services_.log.write(LogLevel::Warning, "sandboxes_not_removed",
                        {{"sandboxes", std::to_string(run.failed)}, {"why", run.failure}});
  }
  for (const std::string& sandbox : run.emptied) {
    services_.log.write(LogLevel::Warning, "sandbox_emptied", {{"sandbox", sandbox}});
  }
  if (run.removed == 0) return;
  services_.log.write(LogLevel::Info, "sandboxes_removed",
                      {{"sandboxes", std::to_string(run.removed)}});
}

// Measures the size of the fetcher caches on disk. Each task runs its own fetcher process, so the
// agent has no other record of that size.
void LocalAgents::measure_caches() {
  const auto bytes = std::make_shared<std::uint64_t>(0);
  const TreeVisitor add_file{.found = [bytes](int, const char*, const struct stat& about) {
    if (S_ISREG(about.st_mode)) *bytes += static_cast<std::uint64_t>(about.st_size);
  }};
  services_.reactor.run_in_background(
      Reactor::BackgroundQueue::General,
      [caches = caches_, add_file] {
        for (const std::string& cache : caches) visit_tree(cache, add_file);
      },
      [this, bytes] { status_.cache_bytes = *bytes; });
}

std::uint32_t LocalAgents::number_of(AgentId agent) const {
  const auto found = std::find_if(agents_.begin(), agents_.end(),
                                  [&](const auto& one) { return one->id() == agent; });
  return found == agents_.end() ? 1 : static_cast<std::uint32_t>(found - agents_.begin()) + 1;
}

Result<Ref<AgentInfo>> LocalAgents::agent_info(std::size_t index, const DaemonInfo& info) const {
  if (!options_.infos.empty()) return options_.infos[index];
  Resources own = own_share(options_.resources, index, options_.agents);
  Attributes attributes = options_.attributes;
  if (options_.hook) {
    const HookAgent starting{.hostname = info.agent_hostname};
    TRY(options_.hook->agent_resources(starting, own));
    TRY(options_.hook->agent_attributes(starting, attributes));
  }
  auto resources = own.with_whole_cards();
  TRY(resources);
  return make_ref(AgentInfo{.hostname = Text(info.agent_hostname),
                            .resources = *std::move(resources),
                            .attributes = std::move(attributes),
                            .domain = options_.domain,
                            .ip = Text(info.ip),
                            .port = Text(std::to_string(info.port))});
}

}  // namespace meseta
