// MaintenancePlan is the maintenance schedule and the list of machines that are down.
//
// It is built by applying all maintenance records in order. Two machines are equal if both their
// hostnames and their ips are equal.
#pragma once

#include <set>
#include <vector>

#include "engine/event/records.hpp"

namespace meseta {

class MaintenancePlan {
 public:
  void apply(const MaintenanceScheduled& record);
  void apply(const MachinesDown& record);
  // Marks the machines as up again, and also removes them from the schedule.
  void apply(const MachinesUp& record);

  [[nodiscard]] const std::vector<MaintenanceWindow>& schedule() const { return schedule_; }
  [[nodiscard]] const std::set<Machine>& scheduled() const { return scheduled_; }
  [[nodiscard]] const std::set<Machine>& down() const { return down_; }

 private:
  std::vector<MaintenanceWindow> schedule_;
  std::set<Machine> scheduled_;  // All machines in schedule_.
  std::set<Machine> down_;
};

}  // namespace meseta
