#include "backends/linux/containerizers/isolation.hpp"

#include <linux/capability.h>
#include <sys/prctl.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <chrono>
#include <cstring>
#include <thread>
#include <utility>

#include "backends/linux/container/image_reference.hpp"
#include "backends/linux/container/kill_cgroup.hpp"
#include "backends/linux/containerizers/container_network.hpp"
#include "backends/linux/isolators/blkio_cgroup.hpp"
#include "backends/linux/isolators/capabilities.hpp"
#include "backends/linux/isolators/cpu_cgroup.hpp"
#include "backends/linux/isolators/devices_cgroup.hpp"
#include "backends/linux/isolators/disk_quota.hpp"
#include "backends/linux/isolators/ipc_namespace.hpp"
#include "backends/linux/isolators/memory_cgroup.hpp"
#include "backends/linux/isolators/network/cni/cni.hpp"
#include "backends/linux/isolators/network/listening_ports.hpp"
#include "backends/linux/isolators/network/port_mapping/port_mapping.hpp"
#include "backends/linux/isolators/no_new_privileges.hpp"
#include "backends/linux/isolators/own_file_system.hpp"
#include "backends/linux/isolators/pid_namespace.hpp"
#include "backends/linux/isolators/pids_cgroup.hpp"
#include "backends/linux/isolators/process_limits.hpp"
#include "backends/linux/isolators/seccomp.hpp"
#include "backends/linux/isolators/shared_file_system.hpp"
#include "backends/linux/os/folder_tree.hpp"
#include "backends/linux/os/read_file.hpp"

namespace meseta {

namespace {

using Made = Result<std::unique_ptr<const Isolator>>;

struct Tools {
  const IsolationOptions& options;
  Cgroups cgroups;
};

template <class T>
Made simply(const Tools& /*tools*/) {
  return std::make_unique<T>();
}

Made make_cpu(const Tools& tools) {
  auto controller = tools.cgroups.enable("cpu");
  if (!controller) return tl::unexpected(controller.error());
  auto accounts = controller->version == 1 ? tools.cgroups.enable("cpuacct") : controller;
  if (!accounts) return tl::unexpected(accounts.error());
  return std::make_unique<CpuCgroup>(*controller, *accounts, tools.options.cfs_quota);
}

Made make_memory(const Tools& tools) {
  auto controller = tools.cgroups.enable("memory");
  if (!controller) return tl::unexpected(controller.error());
  const bool swap_limited = tools.options.swap_limited;
  if (swap_limited) {
    if (auto can = MemoryCgroup::check_swap_limit(*controller); !can) {
      return tl::unexpected(can.error());
    }
  }
  return std::make_unique<MemoryCgroup>(*controller, swap_limited);
}

Made make_pids(const Tools& tools) {
  auto controller = tools.cgroups.enable("pids");
  if (!controller) return tl::unexpected(controller.error());
  return std::make_unique<PidsCgroup>(*controller, tools.options.pids_max);
}

Made make_blkio(const Tools& tools) {
  auto controller = tools.cgroups.enable("blkio");
  if (!controller) controller = tools.cgroups.enable("io");  // As version 2 calls it.
  if (!controller) return tl::unexpected(controller.error());
  return std::make_unique<BlkioCgroup>(*controller);
}

Made make_devices(const Tools& tools) {
  auto controller = tools.cgroups.enable("devices");
  if (!controller) return tl::unexpected(controller.error());
  return std::make_unique<DevicesCgroup>(*controller);
}

Made make_disk_quota(const Tools& tools) {
  const IsolationOptions& options = tools.options;
  return std::make_unique<DiskQuota>(options.disk_enforced ? std::optional(options.disk_interval)
                                                           : std::nullopt);
}

Made make_own_file_system(const Tools& tools) {
  const IsolationOptions& options = tools.options;
  auto registry = parse_registry(options.registry);
  if (!registry) return refuse("--docker-registry: " + registry.error().message);
  return std::make_unique<OwnFileSystem>(
      ImageOptions{options.images, *std::move(registry), options.logins});
}

Made make_capabilities(const Tools& tools) {
  return std::make_unique<CapabilitySets>(tools.options.capabilities, tools.options.bounding);
}

Made make_seccomp(const Tools& tools) {
  return std::make_unique<Seccomp>(tools.options.seccomp_folder, tools.options.seccomp_profile);
}

Made make_port_mapping(const Tools& tools) {
  return port_mapping::PortMapping::make(tools.options.port_mapping);
}

Made make_cni(const Tools& tools) { return Cni::make(tools.options.cni); }

Made make_ports(const Tools& tools) { return ListeningPorts::make(tools.options.port_watch); }

// Root can mount, but mostly not if the agent itself runs in a container.
enum class Needs : std::uint8_t { Nothing, Root, Mounting };

struct KnownIsolator {
  std::string_view name;
  Made (*make)(const Tools&);
  Needs needs = Needs::Root;
};

constexpr KnownIsolator kIsolators[]{
    {"namespaces/pid", simply<PidNamespace>, Needs::Mounting},
    {"namespaces/ipc", simply<IpcNamespace>, Needs::Mounting},
    {"filesystem/shared", simply<SharedFileSystem>, Needs::Mounting},
    {"filesystem/linux", make_own_file_system, Needs::Mounting},
    {"network/cni", make_cni, Needs::Mounting},
    {"network/port_mapping", make_port_mapping, Needs::Mounting},
    {"network/ports", make_ports},
    {"cgroups/cpu", make_cpu},
    {"cgroups/mem", make_memory},
    {"cgroups/pids", make_pids},
    {"cgroups/blkio", make_blkio},
    {"cgroups/devices", make_devices},
    {"disk/du", make_disk_quota, Needs::Nothing},
    {"posix/rlimits", simply<ProcessLimits>, Needs::Nothing},
    {"linux/capabilities", make_capabilities},
    {"linux/seccomp", make_seccomp, Needs::Nothing},
    {"linux/nnp", simply<NoNewPrivileges>, Needs::Nothing}};

// The order in which they plan.
const KnownIsolator* place_of(std::string_view name) {
  return std::find_if(std::begin(kIsolators), std::end(kIsolators),
                      [&](const KnownIsolator& each) { return each.name == name; });
}

Made make_isolator(std::string_view name, const Tools& tools) {
  const KnownIsolator* const kind = place_of(name);
  if (kind == std::end(kIsolators)) {
    std::string names;
    for (const KnownIsolator& each : kIsolators)
      names.append(names.empty() ? "" : ", ").append(each.name);
    return refuse("unknown isolator '" + std::string(name) + "'; expected some of " + names);
  }
  if (kind->needs != Needs::Nothing && geteuid() != 0) {
    return refuse(std::string(name) + " needs root: leave it out, or run the agent as root");
  }
  if (kind->needs == Needs::Mounting && prctl(PR_CAPBSET_READ, CAP_SYS_ADMIN) != 1) {
    return refuse(std::string(name) +
                  " needs CAP_SYS_ADMIN: leave it out, or run the agent with it");
  }
  auto made = kind->make(tools);
  if (!made) return refuse(std::string(name) + ": " + made.error().message);
  return made;
}

Result<void> remove_cgroup(const std::string& folder) {
  constexpr int kTries = 100;
  // The kernel counts a process for a moment after its end.
  for (int i = 0; i < kTries && rmdir(folder.c_str()) != 0; ++i) {
    if (errno == ENOENT) break;  // The init did not come so far.
    if (errno != EBUSY || i + 1 == kTries) return refuse(folder + ": " + strerror(errno));
    std::this_thread::sleep_for(std::chrono::milliseconds(5));
  }
  return {};
}

}  // namespace

Result<std::shared_ptr<const Isolation>> Isolation::make(std::string_view names,
                                                         const IsolationOptions& options) {
  const std::string& root = options.cgroups_root;
  if (root.empty() || root.starts_with('.') || root.find('/') != std::string::npos) {
    return refuse("invalid cgroup name '" + root +
                  "'; expected a name without / that does not begin with .");
  }
  const Tools tools{options,
                    Cgroups(read_file("/proc/self/mountinfo").value_or(""), options.cgroups_root)};
  const auto isolation = std::make_shared<Isolation>();
  isolation->networks_defined_ = !options.cni.config_folder.empty();
  while (!names.empty()) {
    const std::size_t end = std::min(names.find(','), names.size());
    const std::string_view name = names.substr(0, end);
    names.remove_prefix(std::min(end + 1, names.size()));
    if (isolation->has(name)) return refuse(std::string(name) + " is given twice");
    auto made = make_isolator(name, tools);
    if (!made) return tl::unexpected(made.error());
    isolation->isolators_.push_back({std::string(name), *std::move(made)});
  }
  // Some need what others have planned, such as the task's capabilities.
  std::sort(isolation->isolators_.begin(), isolation->isolators_.end(),
            [](const Named& a, const Named& b) { return place_of(a.name) < place_of(b.name); });
  if (isolation->isolators_.empty() || geteuid() != 0) return isolation;
  if (auto freezer = tools.cgroups.enable("freezer")) isolation->freezer_ = *std::move(freezer);
  return isolation;
}

std::shared_ptr<const Isolation> Isolation::of(std::string name,
                                               std::unique_ptr<const Isolator> isolator) {
  const auto isolation = std::make_shared<Isolation>();
  isolation->isolators_.push_back({std::move(name), std::move(isolator)});
  return isolation;
}

bool Isolation::has(std::string_view name) const {
  return std::any_of(isolators_.begin(), isolators_.end(),
                     [&](const Named& each) { return each.name == name; });
}

// Without this, what no isolator provides would be left out silently.
Result<void> Isolation::check(const api::Container& wants) const {
  if (wants.type == api::Container::Type::Docker) {
    return refuse("this agent cannot run Docker containers");
  }
  const bool files = has("filesystem/shared") || has("filesystem/linux");
  const auto need = [](const std::string& what, const char* isolator) {
    return refuse(what + " need --isolation=" + isolator + " on this agent");
  };
  if (!wants.volumes.empty() && !files) return need("volumes", "filesystem/shared");
  if (!wants.image.empty() && !has("filesystem/linux")) return need("images", "filesystem/linux");
  if (!wants.limits.empty() && !has("posix/rlimits")) return need("limits", "posix/rlimits");
  const bool networks = networks_defined_ && !wants.networks.empty();
  if (networks && !has("network/cni")) return need("networks", "network/cni");
  const bool capabilities = wants.capabilities || wants.bounding;
  if (capabilities && !has("linux/capabilities")) return need("capabilities", "linux/capabilities");
  if (!wants.seccomp.empty() && !has("linux/seccomp")) {
    return need("seccomp profiles", "linux/seccomp");
  }
  return {};
}

// The launcher itself acts as the executor of a group, which has no namespaces to share. Those of
// the agent would show the task more than it asked for.
Result<void> Isolation::check_group(const ContainerConfig& container) const {
  const api::Container& wants = container.wants;
  if (container.parent.empty()) return {};
  if (wants.share_pid_namespace && (has("namespaces/pid") || !wants.image.empty())) {
    return refuse("share_pid_namespace: containers of a group cannot share a PID namespace");
  }
  if (wants.share_ipc_namespace && has("namespaces/ipc")) {
    return refuse("ipc_mode SHARE_PARENT: containers of a group cannot share an IPC namespace");
  }
  return {};
}

Result<ContainerPlan> Isolation::prepare(const ContainerConfig& container) const {
  if (auto good = check(container.wants); !good) return tl::unexpected(good.error());
  if (auto good = check_group(container); !good) return tl::unexpected(good.error());
  ContainerPlan plan;
  for (const Named& each : isolators_) {
    if (auto prepared = each.isolator->prepare(container, plan); !prepared) {
      return refuse(each.name + ": " + prepared.error().message);
    }
  }
  if (freezer_) static_cast<void>(cgroup_in(*freezer_, container.id, plan));
  return plan;
}

Result<void> Isolation::connect(const ContainerPlan& plan, const std::string& task) const {
  if (plan.network.folder.empty()) return {};
  TRY(NetworkFolder(plan.network.folder).make(task));
  for (const Named& each : isolators_) {
    if (auto connected = each.isolator->connect(plan); !connected) {
      static_cast<void>(disconnect_network(plan));
      return refuse(each.name + ": " + connected.error().message);
    }
  }
  return {};
}

Result<void> Isolation::reconnect(const ContainerPlan& plan) const {
  for (const Named& each : isolators_) TRY(each.isolator->reconnect(plan));
  return {};
}

void Isolation::resize(const ContainerPlan& plan, const ContainerConfig& container) const {
  for (const Named& each : isolators_) each.isolator->resize(plan, container);
}

std::optional<Limitation> Isolation::limitation(const ContainerPlan& plan, bool alarmed) const {
  for (const Named& each : isolators_) {
    if (auto found = each.isolator->limitation(plan, alarmed)) return found;
  }
  return std::nullopt;
}

int Isolation::alarm(const ContainerPlan& plan) const {
  for (const Named& each : isolators_) {
    if (const int alarm = each.isolator->alarm(plan); alarm >= 0) return alarm;
  }
  return -1;
}

std::shared_ptr<const void> Isolation::count(const ContainerPlan& plan) const {
  for (const Named& each : isolators_) {
    if (auto counts = each.isolator->count(plan)) return counts;
  }
  return nullptr;
}

std::optional<Limitation> Isolation::inspect(const ContainerPlan& plan) const {
  for (const Named& each : isolators_) {
    if (auto found = each.isolator->inspect(plan)) return found;
  }
  return std::nullopt;
}

void Isolation::measure(const ContainerPlan& plan, ContainerUsage& usage) const {
  for (const Named& each : isolators_) each.isolator->measure(plan, usage);
}

std::shared_ptr<const ListeningPorts> Isolation::listening_ports() const {
  for (const Named& each : isolators_) {
    if (each.name == "network/ports")
      return std::static_pointer_cast<const ListeningPorts>(each.isolator);
  }
  return nullptr;
}

ContainerSteps remove_container(const ContainerPlan& plan) {
  ContainerSteps steps;
  static_cast<void>(steps.take("destroy", [&]() -> Result<void> {
    for (const ContainerPlan::Cgroup& cgroup : plan.cgroups) kill_cgroup(cgroup.folder);
    return {};
  }));
  static_cast<void>(steps.take("cleanup", [&]() -> Result<void> {
    Result<void> result = disconnect_network(plan);
    for (auto cgroup = plan.cgroups.rbegin(); cgroup != plan.cgroups.rend(); ++cgroup) {
      if (auto removed = remove_cgroup(cgroup->folder); !removed) result = removed;
    }
    if (!plan.scratch.empty()) remove_tree(plan.scratch);
    if (!plan.image_use.empty()) unlink(plan.image_use.c_str());
    return result;
  }));
  return steps;
}

}  // namespace meseta
