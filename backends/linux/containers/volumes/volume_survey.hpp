// VolumeSurvey is a comparison of the volumes that an agent knows with what is on its disks. It
// changes nothing, and can pass from one thread to another.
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
    Missing,  // The agent knows it, but no task can have it.
    Unknown,  // Data that belong to no volume. On a Mount disk role and id can be empty.
  };
  PersistentVolume volume;
  std::string path;
  State state = State::Ready;
  std::string why;  // It is missing.
};

struct VolumeSurvey {
  std::string work;  // The agent's folder.
  std::vector<PersistentVolume> offered;
  std::vector<PersistentVolume> set_aside;  // They do not fit the agent's resources.
  std::vector<PersistentVolume> disks;      // Path and Mount disks: only `source` and `root`.
  std::set<std::string> claimed;            // The folders of all volumes of the process.

  // Waits for the disks.
  [[nodiscard]] std::vector<SurveyedVolume> run() const;
};

}  // namespace meseta
