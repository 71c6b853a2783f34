// MemoryPressure counts how often the kernel had trouble finding memory for a container.
//
//     low         the kernel had to reclaim memory
//     medium      much of the memory that it tried to reclaim was in use
//     critical    nearly all of it was in use
//
// An event counts for its level and the levels above it in this list. This is for cgroups of
// version 1, where events count from when this object is made. Version 2 keeps its own counters:
// how often a container reached its limit (low) and had nothing to reclaim (critical).
#pragma once

#include <array>
#include <cstdint>
#include <string>

#include "backends/linux/containers/common/usage.hpp"

namespace meseta {

class MemoryPressure {
 public:
  explicit MemoryPressure(const std::string& cgroup);
  MemoryPressure(const MemoryPressure&) = delete;
  MemoryPressure& operator=(const MemoryPressure&) = delete;
  ~MemoryPressure();

  // Not thread-safe.
  void measure(ContainerUsage& usage);

 private:
  struct Level {
    int event = -1;  // See Cgroups::event().
    std::uint64_t count = 0;
  };
  std::array<Level, 3> levels_;
};

}  // namespace meseta
