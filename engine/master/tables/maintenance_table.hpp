// MaintenanceTable is the leading master's index of the maintenance schedule.
#pragma once

#include <map>
#include <optional>

#include "engine/master/tables/machine_index.hpp"
#include "engine/registry/maintenance_plan.hpp"

namespace meseta {

// What a framework has said to the inverse offers for an agent.
struct InverseAnswer {
  std::optional<bool> accepted;  // Absent if it has not answered.
  Time at;                       // Of the latest answer, or else of the first inverse offer.
};

struct MaintenanceTable {
  MachineIndex scheduled;  // Finds the index of the window in the registry's schedule.
  MachineIndex down;
  MaintenancePlan staged;  // The schedule with the records that are still being stored.
  // For the present plan of each agent. It can name frameworks that were removed.
  std::map<AgentId, std::map<FrameworkId, InverseAnswer>> answers;
};

}  // namespace meseta
