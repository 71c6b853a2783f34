// ProcessUsage is a snapshot of the resource usage of all processes on this machine, read from
// /proc. It is used to measure containers that have no cgroups.
#pragma once

#include <map>
#include <vector>

#include "backends/linux/containers/common/usage.hpp"
#include "backends/linux/io/os/processes.hpp"

namespace meseta {

class ProcessUsage {
 public:
  [[nodiscard]] static ProcessUsage read();

  // Fills the fields of `usage` that are still empty with the sums over the process `pid` and all
  // its descendants. The CPU time includes descendants that have already ended.
  void measure(int pid, ContainerUsage& usage) const;

 private:
  std::map<int, ProcessStat> processes_;
  std::map<int, std::vector<int>> children_;
};

}  // namespace meseta
