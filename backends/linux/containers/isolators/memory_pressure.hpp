// MemoryPressure counts how often the kernel had trouble finding memory for a container.
//
//     low         the kernel had to reclaim memory
//     medium      much of the memory that it tried to reclaim was in use
//     critical    nearly all of it was in use
//
// An event counts for its own level and for all milder levels. This class is for cgroups version 1,
// and counts the events since the object was created. Version 2 has its own counters instead: how
// often a container reached its limit (low), and how often it had nothing to reclaim (critical).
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

  // Stores the event counts in `usage`. This function is not thread-safe.
  void measure(ContainerUsage& usage);

 private:
  struct Level {
    int event =
        -1;  // The eventfd from Cgroups::open_eventfd(), or -1 if this level cannot be watched.
    std::uint64_t count = 0;
  };
  std::array<Level, 3> levels_;
};

}  // namespace meseta
