#include "backends/linux/containers/containerizers/known_isolators.hpp"

#include <linux/capability.h>
#include <sys/prctl.h>
#include <unistd.h>

#include <algorithm>
#include <utility>

#include "backends/linux/containers/common/image_reference.hpp"
#include "backends/linux/containers/isolators/blkio_cgroup.hpp"
#include "backends/linux/containers/isolators/capabilities.hpp"
#include "backends/linux/containers/isolators/cpu_cgroup.hpp"
#include "backends/linux/containers/isolators/devices_cgroup.hpp"
#include "backends/linux/containers/isolators/disk_quota.hpp"
#include "backends/linux/containers/isolators/gpu_cards.hpp"
#include "backends/linux/containers/isolators/ipc_namespace.hpp"
#include "backends/linux/containers/isolators/memory_cgroup.hpp"
#include "backends/linux/containers/isolators/module_isolator.hpp"
#include "backends/linux/containers/isolators/network/cni/cni.hpp"
#include "backends/linux/containers/isolators/network/listening_ports.hpp"
#include "backends/linux/containers/isolators/network/port_mapping/port_mapping.hpp"
#include "backends/linux/containers/isolators/network/private_network.hpp"
#include "backends/linux/containers/isolators/no_new_privileges.hpp"
#include "backends/linux/containers/isolators/own_file_system.hpp"
#include "backends/linux/containers/isolators/perf_cgroup.hpp"
#include "backends/linux/containers/isolators/pid_namespace.hpp"
#include "backends/linux/containers/isolators/pids_cgroup.hpp"
#include "backends/linux/containers/isolators/process_limits.hpp"
#include "backends/linux/containers/isolators/seccomp.hpp"
#include "backends/linux/containers/isolators/shared_file_system.hpp"
#include "backends/linux/containers/isolators/uts_namespace.hpp"
#include "engine/base/try.hpp"

namespace meseta {

namespace {

using IsolatorResult = Result<std::unique_ptr<const Isolator>>;

using Tools = IsolatorTools;

template <class T>
IsolatorResult make_default(const Tools& /*tools*/) {
  return std::make_unique<T>();
}

IsolatorResult make_cpu(const Tools& tools) {
  auto controller = tools.cgroups.enable("cpu");
  TRY(controller);
  auto accounts = controller->version == 1 ? tools.cgroups.enable("cpuacct") : controller;
  TRY(accounts);
  return std::make_unique<CpuCgroup>(*controller, *accounts, tools.options.cfs_quota);
}

IsolatorResult make_memory(const Tools& tools) {
  auto controller = tools.cgroups.enable("memory");
  TRY(controller);
  const bool swap_limited = tools.options.swap_limited;
  if (swap_limited) {
    TRY(MemoryCgroup::check_swap_limit(*controller));
  }
  return std::make_unique<MemoryCgroup>(*controller, swap_limited);
}

IsolatorResult make_pids(const Tools& tools) {
  auto controller = tools.cgroups.enable("pids");
  TRY(controller);
  return std::make_unique<PidsCgroup>(*controller, tools.options.pids_max);
}

IsolatorResult make_blkio(const Tools& tools) {
  auto controller = tools.cgroups.enable("blkio");
  // In cgroups version 2 this controller is called `io`.
  if (!controller) controller = tools.cgroups.enable("io");
  TRY(controller);
  return std::make_unique<BlkioCgroup>(*controller);
}

IsolatorResult make_devices(const Tools& tools) {
  auto controller = tools.cgroups.enable("devices");
  TRY(controller);
  return std::make_unique<DevicesCgroup>(*controller);
}

IsolatorResult make_perf(const Tools& tools) {
  auto controller = tools.cgroups.enable("perf_event");
  TRY(controller);
  return PerfCgroup::make(*controller, tools.options.perf);
}

IsolatorResult make_gpus(const Tools& tools) {
  if (!tools.options.gpus) return refuse("this process does not run an agent with GPU cards");
  auto controller = tools.cgroups.enable("devices");
  TRY(controller);
  return std::make_unique<GpuCards>(*controller, tools.options.gpus);
}

IsolatorResult make_disk_quota(const Tools& tools) {
  const IsolationOptions& options = tools.options;
  return std::make_unique<DiskQuota>(options.disk_enforced ? std::optional(options.disk_interval)
                                                           : std::nullopt);
}

IsolatorResult make_own_file_system(const Tools& tools) {
  const IsolationOptions& options = tools.options;
  auto registry = parse_registry(options.registry);
  if (!registry) return refuse("--docker-registry: " + registry.error().message);
  return std::make_unique<OwnFileSystem>(
      ImageOptions{options.images, *std::move(registry), options.logins});
}

IsolatorResult make_capabilities(const Tools& tools) {
  return std::make_unique<CapabilitySets>(tools.options.capabilities, tools.options.bounding);
}

IsolatorResult make_seccomp(const Tools& tools) {
  return std::make_unique<Seccomp>(tools.options.seccomp_folder, tools.options.seccomp_profile);
}

IsolatorResult make_port_mapping(const Tools& tools) {
  return port_mapping::PortMapping::make(tools.options.port_mapping);
}

IsolatorResult make_cni(const Tools& tools) { return Cni::make(tools.options.cni); }

IsolatorResult make_private_network(const Tools& tools) {
  if (!tools.options.private_network)
    return refuse("this process does not run an agent that has a master");
  return std::make_unique<PrivateNetwork>(tools.options.private_network);
}

IsolatorResult make_ports(const Tools& tools) {
  return ListeningPorts::make(tools.options.port_watch);
}

// The privileges that an isolator needs. Mounting needs CAP_SYS_ADMIN in addition to root, and an
// agent that itself runs in a container usually lacks that capability.
enum class Needs : std::uint8_t { Nothing, Root, Mounting };

struct KnownIsolator {
  std::string_view name;
  IsolatorResult (*make)(const Tools&);
  Needs needs = Needs::Root;
};

constexpr KnownIsolator kIsolators[]{
    {"namespaces/pid", make_default<PidNamespace>, Needs::Mounting},
    {"namespaces/ipc", make_default<IpcNamespace>, Needs::Mounting},
    {"namespaces/uts", make_default<UtsNamespace>, Needs::Mounting},
    {"filesystem/shared", make_default<SharedFileSystem>, Needs::Mounting},
    {"filesystem/linux", make_own_file_system, Needs::Mounting},
    {"network/cni", make_cni, Needs::Mounting},
    {"network/port_mapping", make_port_mapping, Needs::Mounting},
    {"network/private", make_private_network, Needs::Mounting},
    {"network/ports", make_ports},
    {"cgroups/cpu", make_cpu},
    {"cgroups/mem", make_memory},
    {"cgroups/pids", make_pids},
    {"cgroups/blkio", make_blkio},
    {"cgroups/devices", make_devices},
    {"cgroups/perf_event", make_perf},
    {"gpu/cdi", make_gpus},
    {"gpu/nvidia", make_gpus},
    {"disk/du", make_disk_quota, Needs::Nothing},
    {"posix/rlimits", make_default<ProcessLimits>, Needs::Nothing},
    {"linux/capabilities", make_capabilities},
    {"linux/seccomp", make_seccomp, Needs::Nothing},
    {"linux/nnp", make_default<NoNewPrivileges>, Needs::Nothing}};

const KnownIsolator* find_known_isolator(std::string_view name) {
  return std::find_if(std::begin(kIsolators), std::end(kIsolators),
                      [&](const KnownIsolator& each) { return each.name == name; });
}

}  // namespace

std::size_t planning_order(std::string_view name) {
  return static_cast<std::size_t>(find_known_isolator(name) - std::begin(kIsolators));
}

std::string missing_privilege(std::string_view name, const IsolatorTools& tools) {
  const KnownIsolator* const kind = find_known_isolator(name);
  if (tools.options.isolators.contains(name) || kind == std::end(kIsolators) ||
      kind->needs == Needs::Nothing)
    return "";
  if (geteuid() != 0) return "root";
  return kind->needs == Needs::Mounting && prctl(PR_CAPBSET_READ, CAP_SYS_ADMIN) != 1
             ? "CAP_SYS_ADMIN"
             : "";
}

Result<std::unique_ptr<const Isolator>> make_isolator(std::string_view name,
                                                      const IsolatorTools& tools) {
  if (const auto loaded = tools.options.isolators.find(name);
      loaded != tools.options.isolators.end()) {
    return std::make_unique<ModuleIsolator>(loaded->first, loaded->second, tools.cgroups);
  }
  const KnownIsolator* const kind = find_known_isolator(name);
  if (kind == std::end(kIsolators)) {
    std::string names;
    for (const KnownIsolator& each : kIsolators)
      names.append(names.empty() ? "" : ", ").append(each.name);
    return refuse("unknown isolator '" + std::string(name) + "'; expected one or more of " + names +
                  ", or a module loaded with --modules");
  }
  if (const std::string right = missing_privilege(name, tools); !right.empty()) {
    return refuse(std::string(name) + " needs " + right + ": leave it out, or run the agent " +
                  (geteuid() != 0 ? "as root" : "with that privilege"));
  }
  auto isolator = kind->make(tools);
  if (!isolator) return refuse(std::string(name) + ": " + isolator.error().message);
  return isolator;
}

}  // namespace meseta
