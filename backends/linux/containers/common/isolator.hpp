// Isolator is one part of what separates a container from the rest of the computer.
//
// Isolators plan, and the container's init acts: they write into the plan what to make, mount and
// limit. So preparing a container changes nothing, and after a crash the next agent can remove a
// container by its plan. The agent itself makes networks and calls modules, when the plan is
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

// Why a container has to end.
struct Limitation {
  StatusReason reason = StatusReason::ContainerLimitation;
  std::string message;
};

// Several threads may call it at once.
class Isolator {
 public:
  Isolator() = default;
  Isolator(const Isolator&) = delete;
  Isolator& operator=(const Isolator&) = delete;
  virtual ~Isolator() = default;

  // Refused: the container cannot have what it asks for.
  [[nodiscard]] virtual Result<void> prepare(const ContainerConfig& container,
                                             ContainerPlan& plan) const = 0;
  // Connects the container's network namespace, which is new. It is called if the plan has a
  // network folder, after the plan is stored and before the init starts.
  [[nodiscard]] virtual Result<void> connect(const ContainerPlan& /*plan*/) const { return {}; }
  // Makes what a plan cannot say, after the network is connected, and removes it again.
  [[nodiscard]] virtual Result<void> create(const ContainerPlan& /*plan*/) const { return {}; }
  [[nodiscard]] virtual Result<void> clean_up(const ContainerPlan& /*plan*/) const { return {}; }
  // Makes the network follow the plan, after an update of the resources and after a recovery.
  [[nodiscard]] virtual Result<void> reconnect(const ContainerPlan& /*plan*/) const { return {}; }
  // Changes the resources of a running container. `container` has only them and its limits.
  virtual void resize(const ContainerPlan& /*plan*/, const ContainerConfig& /*container*/) const {}
  // The limit that the container has exceeded. Its cgroups must still be there. `alarmed`: alarm()
  // went off, which may be before the kernel counts the event.
  [[nodiscard]] virtual std::optional<Limitation> limitation(const ContainerPlan& /*plan*/,
                                                             bool /*alarmed*/) const {
    return std::nullopt;
  }
  // A descriptor that becomes readable when the container has to be ended; -1: none.
  [[nodiscard]] virtual int alarm(const ContainerPlan& /*plan*/) const { return -1; }
  // A container that runs is counted while the caller holds this object. Null: not needed.
  [[nodiscard]] virtual std::shared_ptr<const void> count(const ContainerPlan& /*plan*/) const {
    return nullptr;
  }
  // A limit that must be looked for: called at the interval in the plan. May take as long as disks
  // do.
  [[nodiscard]] virtual std::optional<Limitation> inspect(const ContainerPlan& /*plan*/) const {
    return std::nullopt;
  }
  // Adds its part of the usage. May take as long as disks do.
  virtual void measure(const ContainerPlan& /*plan*/, ContainerUsage& /*usage*/) const {}
};

// The options of the isolator `cgroups/perf_event`.
struct PerfOptions {
  std::string events;  // Names with commas between them. If it is empty, nothing is sampled.
  Duration interval = seconds(60);
  Duration duration = seconds(10);
};

struct IsolationOptions {
  std::string cgroups_root = "meseta";  // Below `cgroup_home`.
  bool cfs_quota = false;     // Limit containers to their `cpus`, even if processors are idle.
  bool swap_limited = false;  // Count swap as memory.
  std::uint32_t pids_max = 32'768;                // Processes and threads of a container.
  api::Container otherwise;                       // Of tasks that describe no container.
  std::string images;                             // Folder of images; empty: none are there.
  std::string registry = "registry-1.docker.io";  // Of images whose name has none.
  std::string logins;  // Docker's configuration with those of registries, or the name of its file.
  std::string seccomp_folder;   // Folder of profiles; empty: no profiles.
  std::string seccomp_profile;  // Of tasks that name none; empty: no profile.
  // Of tasks that ask for none: see isolators/capabilities.hpp.
  std::optional<std::uint64_t> capabilities;
  std::optional<std::uint64_t> bounding;
  // Isolators for only those containers that ask for them: `all`, `none`, or their names.
  std::string on_request = "all";
  // End containers that use more disk than they asked for. Checked at intervals.
  bool disk_enforced = false;
  Duration disk_interval = seconds(15);
  PortMappingOptions port_mapping;
  CniOptions cni;
  PortWatchOptions port_watch;
  std::string cdi_folders;           // Empty: kCdiFolders.
  std::string gpu_devices;           // Empty: all cards.
  std::shared_ptr<const Gpus> gpus;  // Found by these two. Null: GPUs are only counted.
  NamedVolumeOptions named_volumes;
  // Modules that can be selected, by name.
  std::map<std::string, std::shared_ptr<const IsolatorModule>, std::less<>> isolators;
  std::map<std::string, std::shared_ptr<const ContainerizerModule>, std::less<>> containerizers;
  CgroupHome cgroup_home;
  std::shared_ptr<AgentNetwork> private_network;  // Null: the process has none.
  PerfOptions perf;
  // If true, a container that asks for the PID namespace of the agent is refused.
  bool refuses_agent_pid_namespace = false;
};

}  // namespace meseta
