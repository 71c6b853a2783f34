// PlannedVolume is one mount of a persistent volume in a container.
//
// This file is part of meseta-init, so it uses only the standard library.
#pragma once

#include <cstdint>
#include <string>

namespace meseta {

struct PlannedVolume {
  enum class State : std::uint8_t {
    Given,
    // The volume was added for a task that has not reached its executor yet. That task may still
    // ask for another path or mode.
    Early,
    Changing,  // The agent is currently adding or removing the volume.
  };

  std::string role;
  std::string id;
  std::string folder;  // The volume's folder on the host, as a path without symbolic links.
  // The path within the volume that is mounted. If empty, the whole volume is mounted.
  std::string inner_path;
  // The mount point: an absolute path in the container, or a path relative to the sandbox.
  std::string target;
  // The root folder of the volume's disk, or empty if the volume is on the agent's root disk.
  std::string disk_root;
  std::uint64_t bytes = 0;
  bool whole_disk = false;  // True if the volume is a whole MOUNT disk.
  bool read_only = false;
  bool shared = false;  // True if other containers can use the volume at the same time.
  State state = State::Given;
  // A folder below source() that is mounted instead of source(). If empty, source() itself is
  // mounted. A container can replace this path by a symbolic link at any time, so only
  // init::open_subpath() may open it.
  std::string subpath = {};

  [[nodiscard]] bool in_sandbox() const { return !target.starts_with('/'); }
  [[nodiscard]] std::string source() const {
    return inner_path.empty() ? folder : folder + "/" + inner_path;
  }
  [[nodiscard]] std::string error(const std::string& why) const {
    return "persistent volume '" + id + "' at '" + target + "': " + why;
  }
  friend bool operator==(const PlannedVolume&, const PlannedVolume&) = default;
};

}  // namespace meseta
