#include "backends/linux/containers/containerizers/docker/engine_isolator.hpp"

#include <unistd.h>

#include <cstdlib>

#include "backends/linux/containers/common/cgroups.hpp"
#include "backends/linux/containers/common/network_folder.hpp"
#include "backends/linux/containers/common/network_members.hpp"
#include "backends/linux/containers/containerizers/docker/container_processes.hpp"
#include "backends/linux/containers/containerizers/docker/gpu_plan.hpp"
#include "backends/linux/containers/containerizers/docker/keeper_protocol.hpp"
#include "backends/linux/containers/isolators/blkio_cgroup.hpp"
#include "backends/linux/containers/isolators/cpu_cgroup.hpp"
#include "backends/linux/containers/isolators/memory_cgroup.hpp"
#include "backends/linux/containers/isolators/network/private_network.hpp"
#include "backends/linux/containers/isolators/pids_cgroup.hpp"
#include "backends/linux/containers/private_network/agent_network.hpp"
#include "backends/linux/containers/private_network/hosts_file.hpp"
#include "backends/linux/containers/private_network/membership.hpp"
#include "backends/linux/io/os/read_file.hpp"
#include "engine/base/try.hpp"

namespace meseta {

namespace {

// Returns the host pid of the container's first process as text, or "0" if it is not known.
std::string process_of(const ContainerPlan::Docker& container) {
  const std::string record = read_file(container.record).value_or("0");
  return record.substr(0, record.find(' '));
}

}  // namespace

Result<void> EngineIsolator::prepare(const ContainerConfig& container, ContainerPlan& plan) const {
  const auto possible = docker_request(container, {}, {}, options_);
  TRY(possible);
  if (options_.gpus) TRY(docker::plan_gpus(*options_.gpus, container, plan));
  plan.docker = {.socket = options_.socket,
                 .name = docker_name(container.id),
                 .image = container.spec.image,
                 .request = {},  // The request is built at the launch, when the command is known.
                 .config = options_.config,
                 .force_pull = container.spec.docker.force_pull};
  for (const char* const name : {"PATH", "HOME"}) {  // Credential helpers need these variables.
    const char* const value = std::getenv(name);
    if (value != nullptr) plan.pull_variables.push_back(std::string(name) + "=" + value);
  }
  plan.folder = options_.sandbox_folder;
  if (!container.spec.private_address.empty()) {
    if (!options_.private_network) return refuse("this agent has no private network");
    TRY(plan_private_network(container, plan));
  }
  if (!options_.volume_quota) return {};
  return options_.volume_quota->prepare(
      {.volume_mounts = container.volume_mounts, .is_executor = container.is_executor}, plan);
}

Result<void> EngineIsolator::connect(const ContainerPlan& plan) const {
  return options_.private_network->admit(plan);
}

Result<void> EngineIsolator::reconnect(const ContainerPlan& plan) const {
  const NetworkFolder folder(plan.network.folder);
  const NetworkMembers alone(folder.path());
  const auto member = private_network::Membership::read(folder.path());
  const std::string process = process_of(plan.docker);
  if (!member || process == "0") return {};
  const auto is_usable = [](const NetworkNamespace& one) {
    return one.run([] { return Result<void>(); });
  };
  if (!NetworkNamespace::open(folder.namespace_path()).and_then(is_usable)) {
    const auto inside = NetworkNamespace::open("/proc/" + process + "/ns/net");
    // Check that the process belongs to the container only after its namespace is open, because
    // another process could have reused the pid.
    const std::string id = read_file(plan.docker.record + keeper_protocol::kIdFile).value_or("");
    if (!inside || docker::open_process(std::atoi(process.c_str()), id).get() < 0)
      return refuse("the agent cannot see the container's process");
    ::unlink(folder.namespace_path().c_str());
    private_network::follow_hosts_file_of(process, folder.path() + "/hosts");
    TRY(inside->bind_mount_at(folder.namespace_path()));
  }
  return member->connect(folder.path());
}

std::optional<Limitation> EngineIsolator::inspect(const ContainerPlan& plan) const {
  return options_.volume_quota ? options_.volume_quota->inspect(plan) : std::nullopt;
}

std::optional<Limitation> EngineIsolator::limitation(const ContainerPlan& plan,
                                                     bool /*alarmed*/) const {
  if (plan.docker.record.empty()) return std::nullopt;
  const auto limit = read_file(plan.docker.record + keeper_protocol::kOomFile);
  if (!limit) return std::nullopt;
  const std::int64_t bytes = std::atoll(limit->c_str());
  return Limitation{
      .reason = StatusReason::ContainerLimitationMemory,
      .message = "Memory limit exceeded: Requested: " + std::to_string(bytes >> 20U) + "MB"};
}

// Reads the container's cgroups directly, because the Docker engine's statistics are slower and
// have fewer values.
void EngineIsolator::measure(const ContainerPlan& plan, ContainerUsage& usage) const {
  if (options_.volume_quota) options_.volume_quota->measure(plan, usage);
  const std::string process = process_of(plan.docker);
  const Cgroups cgroups(read_file("/proc/self/mountinfo").value_or(""), "");
  const std::string memberships = read_file("/proc/" + process + "/cgroup").value_or("");
  const auto place = [&](const char* controller, ContainerPlan& target) {
    auto found = cgroups.find(controller, memberships);
    if (found)
      target.cgroups.push_back({.folder = found->folder, .settings = {}, .device_filter = {}});
    return found ? std::optional(found->controller) : std::nullopt;
  };
  ContainerPlan cgroup_plan;
  const auto cpu = place("cpu", cgroup_plan);
  const auto accounts = cpu && cpu->version == 1 ? place("cpuacct", cgroup_plan) : cpu;
  if (cpu && accounts) CpuCgroup(*cpu, *accounts, options_.cfs_quota).measure(cgroup_plan, usage);
  if (const auto memory = place("memory", cgroup_plan))
    MemoryCgroup(*memory, false).measure(cgroup_plan, usage);
  if (const auto pids = place("pids", cgroup_plan))
    PidsCgroup(*pids, 0).measure(cgroup_plan, usage);
  if (const auto blkio = place(cpu && cpu->version == 1 ? "blkio" : "io", cgroup_plan)) {
    BlkioCgroup(*blkio).measure(cgroup_plan, usage);
  }
}

}  // namespace meseta
