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
  std::string id;              // A name for folders and cgroups, unique on this computer.
  std::string sandbox;         // Its path on the host.
  std::string parent;          // Sandbox of its executor; empty: the task is in no group.
  std::optional<Owner> owner;  // Of the task; nullopt: the user of the agent.
  std::int64_t cpus_milli = 0;
  bool had_cpus_max = false;  // In an update: a quota may have to be lifted.
  std::int64_t mem_bytes = 0;
  std::int64_t disk_bytes = 0;  // Without persistent volumes; 0: no limit.
  std::vector<Range> ports;     // Copies of a Ranges must stay in one thread.
  // Of the executor, if the task is in a group.
  std::vector<Range> executor_ports;
  api::Container wants;
  std::int64_t revocable_cpus_milli = 0;  // A part of `cpus_milli`.
  std::string work;                       // The agent's folder.
  std::string role;                       // To which its resources are allocated; empty: none.
  std::vector<PersistentVolume> persistent;
  std::vector<PlannedVolume> places;  // Of these: see volumes/volume_places.hpp.

  bool has_gpus = false;
  std::vector<std::uint32_t> cards;  // The numbers of its GPUs, whole or shared.
  bool is_executor = false;          // A custom one. Its resources change with its tasks.

  // For modules: see NewContainer.
  api::Labels labels;
  std::vector<std::string> command;
  bool by_image = false;
  std::vector<std::string> variables;  // Of the command: `NAME=value`.
  bool checks_by_command = false;      // A health check or a check of the task runs a command.
  bool has_secrets = false;            // Modules are not shown them.

  // The folder that the task sees as its sandbox, if it shares one with its group. `sandbox` then
  // has only its output.
  std::string shared_sandbox;
  bool restarts = false;  // See api::kRestartLabel.
  [[nodiscard]] const std::string& working_sandbox() const {
    return shared_sandbox.empty() ? sandbox : shared_sandbox;
  }
};

// The resources that a container can be limited to.
[[nodiscard]] ContainerConfig config_of(const Resources& resources);
// With the task's description of its container, or `otherwise` if it has none.
[[nodiscard]] ContainerConfig config_of(const TaskInfo& task, const api::Container& otherwise);

// Returns the thousandths of CPUs to which the container is limited, if it is limited at all.
// `has_quota` is true on an agent that limits each container to its request.
[[nodiscard]] std::int64_t cpus_limit_milli(const ContainerConfig& container, bool has_quota);

// The hard limit of its memory after an update, in bytes.
[[nodiscard]] std::int64_t updated_memory_max(const ContainerConfig& container);

// Writes the container's ports and CPUs into the plan.
void plan_network_resources(const ContainerConfig& container, ContainerPlan::Network& network);

}  // namespace meseta
