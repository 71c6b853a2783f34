#include "backends/sim/faults/process_faults.hpp"

namespace meseta {

ProcessFaults::Outages& ProcessFaults::outages(Boot::Role role, std::uint32_t victim) {
  std::vector<Outages>& of_role = outages_[static_cast<std::size_t>(role)];
  if (victim >= of_role.size()) of_role.resize(victim + std::size_t{1});
  return of_role[victim];
}

void ProcessFaults::boot(Boot::Role role, std::uint32_t victim) {
  control_.boot(role, victim);
  if (outages(role, victim).paused > 0) control_.pause(role, {&victim, 1});
}

void ProcessFaults::restart(Boot::Role role, std::uint32_t victim) {
  if (outages(role, victim).any()) return;
  control_.end(role, victim);
  boot(role, victim);
}

void ProcessFaults::reboot(Boot::Role role, std::uint32_t victim,
                           const std::function<void()>& meanwhile) {
  if (outages(role, victim).lost == 0) control_.vanish(role, victim);
  meanwhile();
  if (!outages(role, victim).any()) boot(role, victim);
}

void ProcessFaults::restart_all(Boot::Role role, std::uint32_t count,
                                const std::function<void()>& meanwhile) {
  std::vector<std::uint32_t> up;
  for (std::uint32_t victim = 0; victim < count; ++victim) {
    if (!outages(role, victim).any()) up.push_back(victim);
  }
  for (const std::uint32_t victim : up) control_.end(role, victim);
  meanwhile();
  for (const std::uint32_t victim : up) boot(role, victim);
}

void ProcessFaults::begin(const Fault& fault, Time) {
  if (fault.kind == Trouble::Pause) return pause(fault);
  for (const std::uint32_t victim : fault.victims) take_down(fault, victim);
}

void ProcessFaults::heal(const Fault& fault, Time) {
  if (fault.kind == Trouble::Pause) return resume(fault);
  for (const std::uint32_t victim : fault.victims) bring_up(fault, victim);
}

void ProcessFaults::pause(const Fault& fault) {
  std::vector<std::uint32_t> stopped;
  for (const std::uint32_t victim : fault.victims) {
    Outages& by = outages(fault.role, victim);
    if (by.paused++ == 0 && !by.any()) stopped.push_back(victim);
  }
  control_.pause(fault.role, stopped);
}

void ProcessFaults::resume(const Fault& fault) {
  std::vector<std::uint32_t> going;
  for (const std::uint32_t victim : fault.victims) {
    Outages& by = outages(fault.role, victim);
    if (--by.paused == 0 && !by.any()) going.push_back(victim);
  }
  control_.resume(fault.role, going);
}

void ProcessFaults::take_down(const Fault& fault, std::uint32_t victim) {
  const Boot::Role role = fault.role;
  Outages& by = outages(role, victim);
  switch (fault.kind) {
    case Trouble::Crash:
      if (by.crashed++ == 0 && by.lost == 0) control_.end(role, victim);
      return;
    case Trouble::Restart:
      return restart(role, victim);
    case Trouble::Reboot:
      if (by.any()) return;
      control_.vanish(role, victim);
      return boot(role, victim);
    default:
      if (by.lost++ == 0) control_.vanish(role, victim);
      if (fault.kind == Trouble::Reformat) control_.reformat(role, victim);
  }
}

void ProcessFaults::bring_up(const Fault& fault, std::uint32_t victim) {
  Outages& by = outages(fault.role, victim);
  --(fault.kind == Trouble::Crash ? by.crashed : by.lost);
  if (!by.any()) boot(fault.role, victim);
}

}  // namespace meseta
