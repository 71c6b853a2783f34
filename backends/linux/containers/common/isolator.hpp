// An Isolator provides one part of what separates a container from the rest of the machine.
//
// Isolators only plan: they write into the ContainerPlan what to create, mount and limit, and the
// container's meseta-init carries the plan out. So preparing a container changes nothing on the
// machine, and after a crash the next agent can use the plan to remove the container. Networks and
// modules are the exception: the agent itself creates networks and calls modules, after the plan is
// stored.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>

#include "backends/linux/containers/common/cgroup_home.hpp"
#include "backends/linux/containers/common/config.hpp"
#include "backends/linux/containers/common/named_volume_options.hpp"
#include "backends/linux/containers/common/network_options.hpp"
#include "backends/linux/containers/common/plan.hpp"
#include "backends/linux/containers/common/port_mapping_options.hpp"
#include "backends/linux/containers/common/usage.hpp"
#include "engine/base/result.hpp"
#include "engine/base/time.hpp"
#include "engine/event/task_state.hpp"
#include "modules/containers.hpp"

namespace meseta {

class AgentNetwork;
class Gpus;

inline constexpr const char* kCdiFolders = "/etc/cdi,/var/run/cdi";

// Limitation is the reason why a container must be stopped, such as an exceeded memory limit.
struct Limitation {
  StatusReason reason = StatusReason::ContainerLimitation;
  std::string message;
};

// Several threads may call the functions of an Isolator at the same time.
class Isolator {
 public:
  Isolator() = default;
  Isolator(const Isolator&) = delete;
  Isolator& operator=(const Isolator&) = delete;
  virtual ~Isolator() = default;

  // Adds this isolator's part to `plan`. Returns an error if the container cannot have what it asks
  // for.
  [[nodiscard]] virtual Result<void> prepare(const ContainerConfig& container,
                                             ContainerPlan& plan) const = 0;
  // Connects the container's newly created network namespace. This function is called only if the
  // plan has a network folder, after the plan is stored and before meseta-init starts.
  [[nodiscard]] virtual Result<void> connect(const ContainerPlan& /*plan*/) const { return {}; }
  // create() sets up what a plan cannot express, and is called after the network is connected.
  // clean_up() removes what create() has set up.
  [[nodiscard]] virtual Result<void> create(const ContainerPlan& /*plan*/) const { return {}; }
  [[nodiscard]] virtual Result<void> clean_up(const ContainerPlan& /*plan*/) const { return {}; }
  // Adapts the container's network to the plan. It is called after an update of the container's
  // resources and after a recovery.
  [[nodiscard]] virtual Result<void> reconnect(const ContainerPlan& /*plan*/) const { return {}; }
  // Changes the resources of a running container. In `container`, only the resources and their
  // limits are set.
  virtual void resize(const ContainerPlan& /*plan*/, const ContainerConfig& /*container*/) const {}
  // Returns the limit that the container has exceeded, or nullopt. The container's cgroups must
  // still exist. `alarmed` is true if the descriptor from alarm_descriptor() has become readable,
  // which can happen before the kernel counts the event.
  [[nodiscard]] virtual std::optional<Limitation> limitation(const ContainerPlan& /*plan*/,
                                                             bool /*alarmed*/) const {
    return std::nullopt;
  }
  // Returns a descriptor that becomes readable when the container must be stopped, or -1 if this
  // isolator has no such descriptor.
  [[nodiscard]] virtual int alarm_descriptor(const ContainerPlan& /*plan*/) const { return -1; }
  // Starts counting events, such as perf events, for a running container. The counting continues
  // while the caller holds the returned object. Returns null if this isolator counts nothing.
  [[nodiscard]] virtual std::shared_ptr<const void> start_sampling(
      const ContainerPlan& /*plan*/) const {
    return nullptr;
  }
  // Checks a limit that can only be detected by polling, and returns that limit if the container
  // has exceeded it. This function is called at the plan's inspection interval, and may block on
  // disk I/O.
  [[nodiscard]] virtual std::optional<Limitation> inspect(const ContainerPlan& /*plan*/) const {
    return std::nullopt;
  }
  // Adds this isolator's measurements to `usage`. This function may block on disk I/O.
  virtual void measure(const ContainerPlan& /*plan*/, ContainerUsage& /*usage*/) const {}
};

// The options of the isolator `cgroups/perf_event`.
struct PerfOptions {
  // The names of the perf events, separated by commas. If empty, nothing is sampled.
  std::string events;
  Duration interval = seconds(60);
  Duration duration = seconds(10);
};

struct IsolationOptions {
  // The name of the cgroup, below `cgroup_home`, that contains the cgroups of all containers.
  std::string cgroups_root = "meseta";
  // If true, containers are limited to their `cpus`, even if processors are idle.
  bool cfs_quota = false;
  bool swap_limited = false;        // If true, swap counts toward a container's memory limit.
  std::uint32_t pids_max = 32'768;  // The maximum number of processes and threads in a container.
  api::Container
      default_container;  // The container description for tasks that have none of their own.
  std::string images;     // The folder with local images, or empty if there is no such folder.
  // The image registry for images whose name contains no registry.
  std::string registry = "registry-1.docker.io";
  // The Docker configuration that holds the logins for image registries, or the path of its file.
  std::string logins;
  // The folder with seccomp profiles, or empty if there are no profiles.
  std::string seccomp_folder;
  // The seccomp profile for tasks that name no profile. If empty, these tasks get no profile.
  std::string seccomp_profile;
  // The effective and the bounding capabilities for tasks that ask for no capabilities. See
  // isolators/capabilities.hpp.
  std::optional<std::uint64_t> capabilities;
  std::optional<std::uint64_t> bounding;
  // The isolators that apply only to containers that ask for them. The value is `all`, `none`, or a
  // list of isolator names.
  std::string on_request = "all";
  // If true, a container that uses more disk space than it asked for is stopped. The usage is
  // checked every `disk_interval`.
  bool disk_enforced = false;
  Duration disk_interval = seconds(15);
  PortMappingOptions port_mapping;
  CniOptions cni;
  PortWatchOptions port_watch;
  // The folders with CDI specifications of GPUs. If empty, kCdiFolders is used.
  std::string cdi_folders;
  std::string gpu_devices;  // The GPU cards that the agent uses. If empty, it uses all cards.
  // The GPUs that were found with `cdi_folders` and `gpu_devices`. If null, GPUs are only counted
  // as a resource and not isolated.
  std::shared_ptr<const Gpus> gpus;
  NamedVolumeOptions named_volumes;
  // The isolator and containerizer modules that can be selected, by name.
  std::map<std::string, std::shared_ptr<const IsolatorModule>, std::less<>> isolators;
  std::map<std::string, std::shared_ptr<const ContainerizerModule>, std::less<>> containerizers;
  CgroupHome cgroup_home;
  // The agent's part of the private network, or null if this process has no private network.
  std::shared_ptr<AgentNetwork> private_network;
  PerfOptions perf;
  // If true, a container that asks for the PID namespace of the agent is refused.
  bool refuses_agent_pid_namespace = false;
};

}  // namespace meseta
