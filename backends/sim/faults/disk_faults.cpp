#include "backends/sim/faults/disk_faults.hpp"

#include "backends/sim/sim_store.hpp"

namespace meseta {

void DiskFaults::begin(const Fault& fault, Time) {
  if (fault.kind != Trouble::CrashInWrite) return;
  for (const std::uint32_t victim : fault.victims) {
    store_.in_next_sync(control_.seat(fault.role, victim).place,
                        [this, role = fault.role, victim] { processes_.restart(role, victim); });
  }
}

// Cancels the planned crashes. A victim that has not written anything before the fault heals does
// not crash.
void DiskFaults::heal(const Fault& fault, Time) {
  if (fault.kind != Trouble::CrashInWrite) return;
  for (const std::uint32_t victim : fault.victims) {
    store_.in_next_sync(control_.seat(fault.role, victim).place, {});
  }
}

}  // namespace meseta
