// A VolumeSurvey compares the volumes that an agent knows with the data on its disks. It changes
// nothing, and can be passed to another thread.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "backends/linux/containers/common/persistent_volume.hpp"

namespace meseta {

struct SurveyedVolume {
  enum class State : std::uint8_t {
    Ready,
    Missing,  // The agent knows the volume, but no task can use it.
    // The data belong to no known volume. On a Mount disk, the role and the id can be empty.
    Unknown,
  };
  PersistentVolume volume;
  std::string path;
  State state = State::Ready;
  std::string why;  // The reason why the volume is missing. It is empty in the other states.
};

struct VolumeSurvey {
  std::string work;  // The agent's work folder.
  std::vector<PersistentVolume> offered;
  // The volumes that are not offered because they do not fit the agent's resources.
  std::vector<PersistentVolume> set_aside;
  // The agent's Path and Mount disks. Only `source` and `root` are set.
  std::vector<PersistentVolume> disks;
  std::set<std::string> claimed;  // The folders of all volumes of all agents in this process.

  // Examines the disks, and returns the state of each known volume and of any unknown data. It
  // blocks on disk I/O.
  [[nodiscard]] std::vector<SurveyedVolume> run() const;
};

}  // namespace meseta
