// PersistentVolume is a persistent volume as a folder of an agent. Unlike a Resource, it can pass
// from one thread to another.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "engine/event/info.hpp"
#include "engine/resources/resources.hpp"

namespace meseta {

struct PersistentVolume {
  std::string role;  // For which it is reserved.
  std::string id;
  DiskSource source = DiskSource::Root;
  std::string root;    // Of a Path or Mount disk. A relative one is below WORK.
  std::string target;  // Its `container_path`.
  std::int64_t bytes = 0;
  bool shared = false;
  bool read_only = false;
  // In whose resources a container has it.
  enum class Holder : std::uint8_t {
    Container,
    Group,  // The executor of the container's group.
    Task,   // A task of the custom executor that runs in the container.
  };
  Holder holder = Holder::Container;

  // Where Mesos has its data. `work` is the agent's folder. WORK is --work-dir for the first agent
  // of a process, and `work` for the others.
  //
  //     root disk   WORK/volumes/roles/ROLE/ID, with a space for each slash of the role
  //     PATH        ROOT/volumes/roles/ROLE/ID
  //     MOUNT       ROOT
  [[nodiscard]] std::string folder(const std::string& work) const;
};

[[nodiscard]] std::vector<PersistentVolume> persistent_volumes_in(const Resources& resources);
// These have the paths and modes that are asked for, which only the payloads know.
[[nodiscard]] std::vector<PersistentVolume> persistent_volumes_of_task(const TaskInfo& task);
// `process`: a task with a command, or the process of a custom executor.
[[nodiscard]] std::vector<PersistentVolume> persistent_volumes_of_container(
    const TaskInfo& process);

}  // namespace meseta
