#include "engine/registry/maintenance_plan.hpp"

namespace meseta {

void MaintenancePlan::apply(const MaintenanceScheduled& record) {
  schedule_ = record.windows;
  scheduled_.clear();
  for (const MaintenanceWindow& window : schedule_) {
    scheduled_.insert(window.machines.begin(), window.machines.end());
  }
}

void MaintenancePlan::apply(const MachinesDown& record) {
  down_.insert(record.machines.begin(), record.machines.end());
}

// A window that has no machines left is removed from the schedule.
void MaintenancePlan::apply(const MachinesUp& record) {
  for (const Machine& machine : record.machines) {
    down_.erase(machine);
    scheduled_.erase(machine);
  }
  for (MaintenanceWindow& window : schedule_) {
    std::erase_if(window.machines,
                  [&](const Machine& machine) { return !scheduled_.contains(machine); });
  }
  std::erase_if(schedule_, [](const MaintenanceWindow& window) { return window.machines.empty(); });
}

}  // namespace meseta
