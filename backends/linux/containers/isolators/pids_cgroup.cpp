#include "backends/linux/containers/isolators/pids_cgroup.hpp"

#include <algorithm>

#include "backends/linux/io/os/read_file.hpp"

namespace meseta {

Result<void> PidsCgroup::prepare(const ContainerConfig& container, ContainerPlan& plan) const {
  const std::uint32_t own = container.spec.processes_max;
  const std::uint32_t most = own == 0 ? pids_max_ : std::min(own, pids_max_);
  cgroup_in(controller_, container.id, plan)
      .settings.emplace_back("pids.max", std::to_string(most));
  return {};
}

void PidsCgroup::measure(const ContainerPlan& plan, ContainerUsage& usage) const {
  const ContainerPlan::Cgroup* const cgroup = find_cgroup(controller_, plan);
  if (cgroup == nullptr) return;
  usage.threads = Cgroups::read_number(cgroup->folder + "/pids.current");
  const auto processes = read_file(cgroup->folder + "/cgroup.procs");
  if (processes) usage.processes = std::count(processes->begin(), processes->end(), '\n');
}

}  // namespace meseta
