// MaintenanceTable is the leading master's index of the maintenance schedule.
#pragma once

#include <map>
#include <optional>

#include "engine/master/tables/machine_index.hpp"
#include "engine/registry/maintenance_plan.hpp"

namespace meseta {

// A framework's answer to the inverse offers for one agent.
struct InverseAnswer {
  // Whether the framework accepted the inverse offer, or nullopt if it has not answered.
  std::optional<bool> accepted;
  // The time of the latest answer, or of the first inverse offer if there is no answer yet.
  Time at;
};

struct MaintenanceTable {
  // Maps an agent to the index of its maintenance window in the registry's schedule.
  MachineIndex scheduled;
  MachineIndex down;
  // The maintenance plan, including the changes that are still being stored.
  MaintenancePlan staged;
  // The frameworks' answers to the inverse offers for each agent's currently planned downtime. It
  // may still contain frameworks that have been removed.
  std::map<AgentId, std::map<FrameworkId, InverseAnswer>> answers;
};

}  // namespace meseta
