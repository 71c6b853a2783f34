// PersistentVolume describes a persistent volume and its folder on an agent. Unlike a Resource, it
// can be passed from one thread to another.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "engine/event/info.hpp"
#include "engine/resources/resources.hpp"

namespace meseta {

struct PersistentVolume {
  std::string role;  // The role for which the volume is reserved.
  std::string id;
  DiskSource source = DiskSource::Root;
  // The root folder of a PATH or MOUNT disk. A relative path starts at the agent's work folder.
  std::string root;
  std::string target;  // The path at which the container sees the volume (its `container_path`).
  std::int64_t bytes = 0;
  bool shared = false;
  bool read_only = false;
  // Holder names the owner of the volume resource: the container itself, the executor of the
  // container's task group, or one of the container's tasks.
  enum class Holder : std::uint8_t {
    Container,
    Group,  // The volume belongs to the executor of the container's task group.
    Task,   // The volume belongs to a task of the custom executor that runs in the container.
  };
  Holder holder = Holder::Container;

  // Returns the folder that holds the volume's data, which is the same path as in Mesos. `work` is
  // the agent's folder. In the table, WORK is --work-dir for the first agent of a process, and
  // `work` for the other agents.
  //
  //     root disk   WORK/volumes/roles/ROLE/ID, with a space for each slash of the role
  //     PATH        ROOT/volumes/roles/ROLE/ID
  //     MOUNT       ROOT
  [[nodiscard]] std::string folder(const std::string& work) const;
};

[[nodiscard]] std::vector<PersistentVolume> persistent_volumes_in(const Resources& resources);
// Returns the persistent volumes of `task`, with the container paths and access modes that the task
// asks for. These come from the task's original message, because Resources does not keep them.
[[nodiscard]] std::vector<PersistentVolume> persistent_volumes_of_task(const TaskInfo& task);
// Returns the persistent volumes of the container that runs `process`, which is either a task with
// a command or the process of a custom executor.
[[nodiscard]] std::vector<PersistentVolume> persistent_volumes_of_container(
    const TaskInfo& process);

}  // namespace meseta
