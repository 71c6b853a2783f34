#include "backends/linux/containers/containerizers/containerizers.hpp"

#include <unistd.h>

#include <algorithm>
#include <array>
#include <filesystem>
#include <utility>

#include "api/fields/default_container.hpp"
#include "backends/linux/containers/common/image_reference.hpp"
#include "backends/linux/containers/containerizers/docker/docker_containerizer.hpp"
#include "backends/linux/containers/containerizers/init_containerizer.hpp"
#include "backends/linux/containers/containerizers/module_containerizer.hpp"
#include "backends/linux/containers/containerizers/requests.hpp"
#include "backends/linux/containers/isolators/disk_quota.hpp"
#include "backends/linux/io/os/read_file.hpp"
#include "engine/base/try.hpp"

namespace meseta {

namespace {

constexpr const char* kMesos = "mesos";
constexpr const char* kDocker = "docker";
constexpr const char* kDockerKeeper = "meseta-docker";
constexpr std::array kNames{kMesos, "process", kDocker};
constexpr const char* kExpected =
    "expected one or more of mesos, process and docker, or modules that --modules loads";

// Returns the path of the program `name`, which is installed in the same folder as meseta-init
// (`init`).
std::string sibling_program(const std::string& init, const char* name) {
  return init.substr(0, init.rfind('/') + 1) + name;
}

Result<void> check_capabilities(std::string_view isolation, const IsolationOptions& options) {
  if (!options.capabilities && !options.bounding) return {};
  if (isolation.find("linux/capabilities") == std::string_view::npos) {
    return refuse(
        "--effective-capabilities and --bounding-capabilities need the mesos containerizer with "
        "--isolation=linux/capabilities");
  }
  if (!options.bounding || (options.capabilities.value_or(0) & ~*options.bounding) == 0) return {};
  return refuse("--effective-capabilities: expected a subset of --bounding-capabilities");
}

api::fields::Column column_of(const Containerizer& containerizer) {
  return api::fields::column_named(containerizer.name());
}

// Returns true if the containerizer handles the container's type, Docker or not. For the wrong
// type, the containerizer's own prepare() reports the mismatch, and the task's other fields do not
// matter.
bool runs_type(const Containerizer& containerizer, const api::Container& wants) {
  return (containerizer.name() == kDocker) == (wants.type == api::Container::Type::Docker);
}

Preparation prepare_by(const Containerizer& containerizer, const ContainerConfig& container,
                       const api::fields::UnmetFields& fields) {
  const api::fields::Column column = column_of(containerizer);
  if (const auto met = fields.check(column); !met && runs_type(containerizer, container.spec)) {
    return {.answer = Preparation::Answer::Unsupported, .reason = met.error().message};
  }
  Preparation preparation = containerizer.prepare(container);
  // The `process` containerizer passed the task on because an isolator is missing. Adding the
  // isolator to --isolation would not be enough, so the message also names the containerizer.
  if (column == api::fields::Column::Process &&
      preparation.answer == Preparation::Answer::Unsupported &&
      check_beyond_isolators(container.spec)) {
    preparation.reason += ", and --containerizers=mesos";
  }
  return preparation;
}

// Returns an error if the container asks for the agent's PID namespace. A task of a task group may
// set `share_pid_namespace`, because it then asks for its executor's namespace.
Result<void> check_no_agent_pid_namespace(const ContainerConfig& container) {
  const auto not_allowed = [](const std::string& field) {
    return refuse(field +
                  ": this agent does not share its PID namespace, because it was started with "
                  "--disallow-sharing-agent-pid-namespace");
  };
  if (container.spec.share_pid_namespace && container.parent.empty())
    return not_allowed("container.linux_info.share_pid_namespace");
  for (const auto& [name, value] : container.spec.docker.parameters) {
    // Any value is refused, because it can also name another container, which may be in the agent's
    // PID namespace.
    if (name == "pid" && !value.empty()) return not_allowed("container.docker.parameters: 'pid'");
  }
  return {};
}

DockerOptions with_isolation(DockerOptions engine, std::string_view isolation,
                             const IsolationOptions& options) {
  if (("," + std::string(isolation) + ",").find(",disk/du,") != std::string::npos) {
    engine.volume_quota = std::make_shared<DiskQuota>(
        options.disk_enforced ? std::optional(options.disk_interval) : std::nullopt);
  }
  engine.private_network = options.private_network;
  engine.cfs_quota = options.cfs_quota;
  engine.images = options.images.empty() ? "" : std::filesystem::absolute(options.images).string();
  if (options.registry != kDockerHub) engine.registry = options.registry;
  engine.allowed_capabilities = options.bounding.value_or(options.capabilities.value_or(0));
  engine.seccomp_folder = options.seccomp_folder;
  engine.seccomp_profile = options.seccomp_profile;
  engine.no_new_privileges =
      ("," + std::string(isolation) + ",").find(",linux/nnp,") != std::string::npos;
  return engine;
}

}  // namespace

Result<Containerizers::Factory> Containerizers::make(std::string_view names,
                                                     std::string_view isolation,
                                                     const IsolationOptions& options,
                                                     const DockerOptions& docker) {
  std::vector<std::string> tried;
  while (!names.empty()) {
    const std::size_t end = std::min(names.find(','), names.size());
    const std::string name(names.substr(0, end));
    names.remove_prefix(std::min(end + 1, names.size()));
    if (std::find(kNames.begin(), kNames.end(), name) == kNames.end() &&
        !options.containerizers.contains(name)) {
      return refuse("--containerizers: '" + name + "': " + kExpected);
    }
    tried.push_back(name);
  }
  if (tried.empty()) return refuse(std::string("--containerizers: ") + kExpected);
  const bool isolated = std::find(tried.begin(), tried.end(), kMesos) != tried.end();
  IsolationOptions own = options;
  if (own.logins.empty()) own.logins = docker.config;
  TRY(check_capabilities(isolated ? isolation : "", options));
  // A module that is listed after `mesos` is meant for the tasks that the isolators of --isolation
  // cannot serve. So by default `mesos` then adds no isolators on request.
  const auto is_module = [&](const auto& name) { return options.containerizers.contains(name); };
  const bool yields =
      std::any_of(std::find(tried.begin(), tried.end(), kMesos), tried.end(), is_module);
  if (own.on_request == "all" && (yields || !isolated)) own.on_request = "none";
  auto mesos = Isolation::make(isolated ? isolation : "", own, "--isolation: ");
  TRY(mesos);
  own.on_request = "none";
  auto process = Isolation::make("", own);
  if (!process) return std::unexpected(process.error());
  const DockerOptions engine = with_isolation(docker, isolation, options);
  return [tried, isolations = std::array{*std::move(mesos), *std::move(process)}, options, engine](
             Reactor& reactor, const std::string& init) {
    auto containerizers = std::make_shared<Containerizers>();
    containerizers->isolates_gpus_ = engine.gpus != nullptr;
    containerizers->limits_disk_ = engine.volume_quota != nullptr && options.disk_enforced;
    containerizers->mesos_isolation_ = isolations[0];
    containerizers->process_isolation_ = isolations[1];
    containerizers->default_container_ = options.default_container;
    containerizers->refuses_agent_pid_namespace_ = options.refuses_agent_pid_namespace;
    containerizers->named_volumes_ = options.named_volumes;
    for (std::size_t i = 0; i < isolations.size(); ++i) {
      containerizers->all_.push_back(
          std::make_unique<InitContainerizer>(reactor, kNames[i], init, isolations[i]));
    }
    containerizers->all_.push_back(std::make_unique<DockerContainerizer>(
        reactor, sibling_program(init, kDockerKeeper), engine));
    containerizers->removes_orphans_ =
        std::find(tried.begin(), tried.end(), kDocker) != tried.end();
    for (const auto& [name, plugin] : options.containerizers) {
      const Cgroups cgroups(read_file("/proc/self/mountinfo").value_or(""), options.cgroups_root,
                            options.cgroup_home);
      containerizers->all_.push_back(
          std::make_unique<ModuleContainerizer>(reactor, name, init, plugin, cgroups));
    }
    for (const std::string& name : tried)
      containerizers->enabled_.push_back(&containerizers->named(name));
    return containerizers;
  };
}

Containerizers::Factory Containerizers::plain_processes() { return *make("process", "", {}); }

Result<void> Containerizers::check_programs(const std::string& names, const std::string& init) {
  const std::string keeper = sibling_program(init, kDockerKeeper);
  const bool needed = ("," + names + ",").find(",docker,") != std::string::npos;
  if (!needed || access(keeper.c_str(), X_OK) == 0) return {};
  return refuse("--containerizers: docker needs " + keeper +
                ", which is missing; build Meseta with -DMESETA_DOCKER=ON");
}

Result<Containerizers::Accepted> Containerizers::prepare(
    const ContainerConfig& container, const api::fields::UnmetFields& fields) const {
  TRY(fields.check());
  if (!container.spec.problem.empty()) return refuse(container.spec.problem);
  if (refuses_agent_pid_namespace_) TRY(check_no_agent_pid_namespace(container));
  std::string why;
  for (Containerizer* const each : enabled_) {
    Preparation preparation = prepare_by(*each, container, fields);
    if (preparation.answer == Preparation::Answer::Accepted) {
      return Accepted{each, std::move(preparation.plan)};
    }
    why.append(why.empty() ? "" : "; ")
        .append(each->name())
        .append(": ")
        .append(preparation.reason);
    if (preparation.answer == Preparation::Answer::Refused) break;
  }
  return refuse(why);
}

const Containerizer* Containerizers::predict(const ContainerConfig& container,
                                             const api::fields::UnmetFields& fields) const {
  using api::fields::Column;
  const Containerizer* module = nullptr;
  // The fallback for a container with volumes. A containerizer that cannot mount volumes may still
  // accept it, because some volumes become symbolic links once the sandbox exists.
  const Containerizer* linking = nullptr;
  for (const Containerizer* const each : enabled_) {
    const Column column = column_of(*each);
    if (!runs_type(*each, container.spec) || !fields.check(column)) continue;
    if (linking == nullptr && !container.spec.volumes.empty()) linking = each;
    if (column == Column::Mesos && !mesos_isolation_->check(container.spec)) continue;
    if (column == Column::Process && !process_isolation_->check(container.spec)) continue;
    if (column != Column::Module) return module == nullptr ? each : nullptr;
    // It does not matter which module is chosen, because all modules give the same warnings.
    module = each;
  }
  return module == nullptr ? linking : module;
}

std::vector<std::string> Containerizers::warnings(const Containerizer& chosen,
                                                  const ContainerConfig& container,
                                                  const api::fields::UnmetFields& fields) const {
  std::vector<std::string> all = fields.warnings(column_of(chosen));
  if (container.has_gpus && !isolates_gpus_) {
    all.emplace_back(
        "resources: gpus are counted but not isolated: giving the task its own cards requires "
        "--isolation=gpu/cdi");
  }
  if (chosen.name() == kDocker && limits_disk_ && container.disk_bytes > 0)
    all.emplace_back(
        "resources: disk is counted but not enforced: a Docker container's sandbox has no size "
        "limit");
  if (chosen.name() != kMesos) return all;
  for (std::string& text : mesos_isolation_->warnings(container)) all.push_back(std::move(text));
  return all;
}

void Containerizers::remove_orphans(const std::string& work) const {
  for (const Containerizer* const each : enabled_) each->remove_orphans(work);
}

Containerizer& Containerizers::of(const TaskFolder& folder) const {
  return named(folder.containerizer());
}

// Returns the containerizer called `name`, or `mesos` if there is no such containerizer. `mesos`
// can recover the containers of an earlier version, which recorded no name, and the containers of a
// module that is not loaded any more.
Containerizer& Containerizers::named(const std::string& name) const {
  const auto found = std::find_if(all_.begin(), all_.end(),
                                  [&](const auto& each) { return each->name() == name; });
  return found == all_.end() ? *all_.front() : **found;
}

}  // namespace meseta
