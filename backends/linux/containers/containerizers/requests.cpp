#include "backends/linux/containers/containerizers/requests.hpp"

#include <sched.h>
#include <sys/resource.h>
#include <unistd.h>

#include <algorithm>

namespace meseta {

namespace {

using SpecRef = const api::Container&;

// Returns true if the container names a network other than `default` and `host`. Frameworks such as
// mesos-compose send these two names even if their user has not chosen a network.
bool chooses_network(SpecRef wants) {
  return std::any_of(wants.networks.begin(), wants.networks.end(), [](const auto& network) {
    return network.name != "default" && network.name != "host";
  });
}

// Returns true if the Docker parameter mounts the Docker engine's socket. This parameter is
// tolerated, because Airflow sets it for every task.
bool mounts_engine(const std::pair<std::string, std::string>& parameter) {
  return parameter.first == "volume" && parameter.second.ends_with(":/var/run/docker.sock");
}

// clang-format off
constexpr ContainerRequest kContainerRequests[]{
    {"filesystem/linux", "container.mesos.image",
     [](SpecRef wants) { return !wants.image.empty(); }, true},
    {"filesystem/shared", "container.volumes",
     [](SpecRef wants) { return !wants.volumes.empty(); }, true},
    {"namespaces/pid", "container.linux_info.share_pid_namespace",
     [](SpecRef wants) { return wants.own_pid_namespace && wants.image.empty(); }, true},
    {"namespaces/ipc", "container.linux_info.ipc_mode",
     [](SpecRef wants) { return wants.own_ipc_namespace; }, true},
    {"namespaces/ipc", "container.linux_info.shm_size",
     [](SpecRef wants) { return wants.shared_memory != 0; }, false},
    {"namespaces/uts", "container.hostname",
     [](SpecRef wants) { return !wants.hostname.empty() && wants.networks.empty(); }, false},
    {"network/cni", "container.network_infos.name", chooses_network, true},
    {"network/cni", "container.network_infos.name",
     [](SpecRef wants) { return !wants.networks.empty(); }, false},
    // The host name is applied only together with the named network. If the container ran in the
    // host's network instead, other programs could not reach it by that name.
    {"network/cni", "container.hostname",
     [](SpecRef wants) { return !wants.hostname.empty() && !wants.networks.empty(); }, false},
    {"network/private", "labels: meseta.private_address",
     [](SpecRef wants) { return !wants.private_address.empty(); }, true},
    {"posix/rlimits", "container.rlimit_info",
     [](SpecRef wants) { return !wants.limits.empty(); }, true},
    {"linux/capabilities", "container.linux_info.effective_capabilities",
     [](SpecRef wants) { return wants.capabilities.has_value(); }, true},
    {"linux/capabilities", "container.linux_info.bounding_capabilities",
     [](SpecRef wants) { return wants.bounding.has_value(); }, true},
    {"linux/seccomp", "container.linux_info.seccomp.profile_name",
     [](SpecRef wants) { return !wants.seccomp.empty(); }, true}};
// clang-format on

// Returns an error if the container asks for a hard resource limit that is higher than the agent's
// own. `plan.limits` must hold the container's limits in the same order as `wants.limits`.
Result<void> check_hard_limits(SpecRef wants, const ContainerPlan& plan) {
  for (std::size_t i = 0; i < wants.limits.size(); ++i) {
    rlimit own{};
    getrlimit(static_cast<__rlimit_resource_t>(plan.limits[i].resource), &own);
    if (plan.limits[i].hard <= own.rlim_max) continue;
    return refuse("container.rlimit_info: RLMT_" + wants.limits[i].name + ": a hard limit above " +
                  std::to_string(own.rlim_max) +
                  " needs a task that runs as root, or an agent that runs as root with "
                  "--isolation=posix/rlimits");
  }
  return {};
}

}  // namespace

std::span<const ContainerRequest> container_requests() { return kContainerRequests; }

bool asks_for(std::string_view isolator, const api::Container& wants) {
  return std::any_of(
      std::begin(kContainerRequests), std::end(kContainerRequests),
      [&](const auto& each) { return each.isolator == isolator && each.is_requested(wants); });
}

Result<void> prevent_escalation(std::string_view isolator, const ContainerConfig& container,
                                ContainerPlan& plan) {
  if ((container.owner ? container.owner->uid : geteuid()) == 0) return {};
  if (isolator == "posix/rlimits") return check_hard_limits(container.spec, plan);
  const auto not_granted = [&](const std::string& what) {
    return refuse(what +
                  " needs a task that runs as root, or --isolation=" + std::string(isolator));
  };
  if (isolator == "linux/capabilities" && plan.capabilities.value_or(0) != 0) {
    return not_granted("container.linux_info.effective_capabilities:");
  }
  // An image gets a new /proc. In the host's PID namespace, that /proc would show the processes
  // that the host hides with `hidepid`.
  if (isolator == "filesystem/linux" && !container.spec.image.empty() &&
      (plan.namespaces & CLONE_NEWPID) == 0) {
    return not_granted(
        "container.linux_info.share_pid_namespace: in a container with an image, this setting");
  }
  // A set-uid program must not gain privileges in an environment, such as mounts and namespaces,
  // that the task has chosen.
  plan.no_new_privileges = true;
  return {};
}

Result<void> check_beyond_isolators(const api::Container& wants) {
  if (wants.type == api::Container::Type::Docker) {
    return refuse(
        "container.type: this agent cannot run Docker containers without "
        "--containerizers=docker,mesos");
  }
  if (wants.docker.network.empty() && wants.networks.empty()) {
    return refuse("container.docker.network: USER: expected a name in container.network_infos");
  }
  for (const auto& parameter : wants.docker.parameters) {
    if (mounts_engine(parameter)) continue;
    return refuse("container.docker.parameters: '" + parameter.first +
                  "' needs the container type DOCKER and --containerizers=docker,mesos");
  }
  return {};
}

std::vector<std::string> warnings_beyond_isolators(const api::Container& wants) {
  std::vector<std::string> all;
  if (!wants.docker.parameters.empty()) {
    all.emplace_back(
        "container.docker.parameters is ignored: it requires the container type DOCKER");
  }
  if (wants.maps_ports) {
    all.emplace_back(
        "container.network_infos.port_mappings is ignored: port mappings require a network name");
  }
  return all;
}

}  // namespace meseta
