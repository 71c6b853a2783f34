// ProcessUsage is what the processes of this computer use, read from /proc at one moment. It
// measures containers without cgroups.
#pragma once

#include <map>
#include <vector>

#include "backends/linux/containers/common/usage.hpp"
#include "backends/linux/io/os/processes.hpp"

namespace meseta {

class ProcessUsage {
 public:
  [[nodiscard]] static ProcessUsage read();

  // Sets the fields of `usage` that are not measured yet, to the sum over the process and all its
  // descendants. CPU time of descendants that have ended counts, too.
  void measure(int pid, ContainerUsage& usage) const;

 private:
  std::map<int, ProcessStat> processes_;
  std::map<int, std::vector<int>> children_;
};

}  // namespace meseta
