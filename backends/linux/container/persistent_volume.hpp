// PersistentVolume is a persistent volume as a folder of an agent. Unlike a Resource, it can pass
// from one thread to another.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "engine/resources/resources.hpp"

namespace meseta {

struct PersistentVolume {
  std::string role;  // For which it is reserved.
  std::string id;
  DiskSource source = DiskSource::Root;
  std::string root;    // Of a Path or Mount disk. A relative one is below the agent's folder.
  std::string target;  // Its `container_path`.
  std::int64_t bytes = 0;
  bool shared = false;

  // Where Mesos has its data. `work`: the agent's folder.
  //
  //     root disk   WORK/volumes/roles/ROLE/ID, with a space for each slash of the role
  //     PATH        ROOT/volumes/roles/ROLE/ID
  //     MOUNT       ROOT
  [[nodiscard]] std::string folder(const std::string& work) const;
};

[[nodiscard]] std::vector<PersistentVolume> persistent_volumes_in(const Resources& resources);

}  // namespace meseta
