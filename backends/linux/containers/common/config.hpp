// ContainerConfig describes a container before it is launched.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "api/container.hpp"
#include "api/task_labels.hpp"
#include "backends/linux/containers/common/persistent_volume.hpp"
#include "backends/linux/containers/common/plan.hpp"
#include "backends/linux/io/os/owner.hpp"
#include "engine/event/info.hpp"
#include "engine/resources/ranges.hpp"
#include "engine/resources/resources.hpp"

namespace meseta {

struct ContainerConfig {
  std::string id;  // The name of the container's folders and cgroups. It is unique on this machine.
  std::string sandbox;  // The path of the container's sandbox on the host.
  // The path of the executor's sandbox if the task is in a task group, and empty otherwise.
  std::string parent;
  // The user that the task runs as. If nullopt, the task runs as the agent's user.
  std::optional<Owner> owner;
  std::int64_t cpus_milli = 0;
  // True in an update if the container has had a CPU limit at some time. The update may then have
  // to remove a CPU quota.
  bool had_cpus_max = false;
  std::int64_t mem_bytes = 0;
  // The container's disk space, not counting persistent volumes. 0 means no limit.
  std::int64_t disk_bytes = 0;
  // The container's ports. They are not stored as a Ranges, because all copies of a Ranges must
  // stay in one thread.
  std::vector<Range> ports;
  // The ports of the task's executor, if the task is in a task group.
  std::vector<Range> executor_ports;
  api::Container spec;
  std::int64_t revocable_cpus_milli = 0;  // The part of `cpus_milli` that is revocable.
  std::string work;                       // The path of the agent's work folder.
  // The role to which the container's resources are allocated, or empty if there is no role.
  std::string role;
  std::vector<PersistentVolume> persistent;
  // The places at which the container gets its persistent volumes. See volumes/volume_places.hpp.
  std::vector<PlannedVolume> volume_mounts;

  bool has_gpus = false;
  // The numbers of the GPU cards that the container uses, whole or in part.
  std::vector<std::uint32_t> cards;
  // True if the container runs a custom executor, whose resources change as its tasks start and
  // end.
  bool is_executor = false;

  // The following fields describe the task to modules. See NewContainer.
  api::Labels labels;
  std::vector<std::string> command;
  bool uses_image_program = false;
  // The environment variables of the command, each as `NAME=value`.
  std::vector<std::string> variables;
  // True if a health check or another check of the task runs a command.
  bool checks_by_command = false;
  bool has_secrets = false;  // True if the task has secrets. Modules never see their values.

  // The folder that the task sees as its sandbox, if the task shares a sandbox with its task group.
  // `sandbox` then holds only the task's output. Empty if the task shares no sandbox.
  std::string shared_sandbox;
  // True if the task's program is started again in its container whenever it fails. See
  // api::kRestartLabel.
  bool restarts = false;
  [[nodiscard]] const std::string& working_sandbox() const {
    return shared_sandbox.empty() ? sandbox : shared_sandbox;
  }
};

// Returns a ContainerConfig in which only the fields for `resources` are set, such as CPUs, memory,
// disk and ports.
[[nodiscard]] ContainerConfig config_of(const Resources& resources);
// Returns the ContainerConfig for `task`. If the task does not describe its container, `otherwise`
// is used as the description.
[[nodiscard]] ContainerConfig config_of(const TaskInfo& task, const api::Container& otherwise);

// Returns the CPU limit that applies if the container is limited, in thousandths of a CPU.
// `has_quota` is true on an agent that limits each container to the CPUs that it requested.
[[nodiscard]] std::int64_t cpus_limit_milli(const ContainerConfig& container, bool has_quota);

// Returns the hard memory limit that the container gets in an update of its resources, in bytes.
[[nodiscard]] std::int64_t updated_memory_max(const ContainerConfig& container);

// Writes the container's ports and CPUs into `network`.
void plan_network_resources(const ContainerConfig& container, ContainerPlan::Network& network);

}  // namespace meseta
