// PlannedVolume is one place at which a container has a persistent volume.
//
// Part of meseta-init: standard library only.
#pragma once

#include <cstdint>
#include <string>

namespace meseta {

struct PlannedVolume {
  enum class State : std::uint8_t {
    Given,
    Early,     // For a task that has not reached its executor. It may ask for another path or mode.
    Changing,  // The agent is adding or removing it.
  };

  std::string role;
  std::string id;
  std::string folder;     // On the host, without links.
  std::string inner;      // The part of it that is at this place; empty: all.
  std::string target;     // In the container, or, if not absolute, in the sandbox.
  std::string disk_root;  // Empty: the root disk.
  std::uint64_t bytes = 0;
  bool whole_disk = false;  // Of a MOUNT disk.
  bool read_only = false;
  bool shared = false;  // Other containers can have it at the same time.
  State state = State::Given;
  // The folder below source() that is mounted in its place. Empty: source() is mounted. Containers
  // can turn this path into a link at any time, so only init::open_subpath() may follow it.
  std::string subpath = {};

  [[nodiscard]] bool in_sandbox() const { return !target.starts_with('/'); }
  [[nodiscard]] std::string source() const { return inner.empty() ? folder : folder + "/" + inner; }
  [[nodiscard]] std::string error(const std::string& why) const {
    return "persistent volume '" + id + "' at '" + target + "': " + why;
  }
  friend bool operator==(const PlannedVolume&, const PlannedVolume&) = default;
};

}  // namespace meseta
