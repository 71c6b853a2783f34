#include "backends/sim/faults/task_faults.hpp"

#include "backends/sim/sim_launcher.hpp"
#include "engine/base/probe.hpp"

namespace meseta {

void TaskFaults::begin(const Fault& fault, Time) {
  if (fault.kind != Trouble::KillTasks) return;
  PROBE("launcher: many tasks of an agent fail at once");
  for (const std::uint32_t victim : fault.victims) {
    const NodeId node = control_.seat(fault.role, victim).node;
    const std::uint64_t strike = (std::uint64_t{fault.number} << 32U) | victim;
    if (node.valid()) launcher_.strike(node, static_cast<std::uint32_t>(fault.size), strike);
  }
}

}  // namespace meseta
