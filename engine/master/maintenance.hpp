// The functions in this file handle the operator calls for the maintenance of machines. A machine
// goes through these states:
//
//     up --UpdateMaintenance--> draining --StartMaintenance--> down --StopMaintenance--> up
//           offers tell the time of           its agents are      its agents may register
//           the downtime; frameworks          told to shut down
//           get inverse offers                and refused
//
// The schedule is stored before it takes effect, so a new leader continues with it.
#pragma once

#include "engine/event/operator_calls.hpp"
#include "engine/event/records.hpp"
#include "engine/master/state.hpp"

namespace meseta::master {

inline constexpr const char* kMachineIsDown = "The agent's machine is down for maintenance";

void on(State& m, const UpdateMaintenance& call, const Turn& turn);
void on(State& m, const StartMaintenance& call, const Turn& turn);
void on(State& m, const StopMaintenance& call, const Turn& turn);

void on_durable(State& m, const MaintenanceScheduled& record, const Turn& turn);
void on_durable(State& m, const MachinesDown& record, const Turn& turn);
void on_durable(State& m, const MachinesUp& record, const Turn& turn);

// Restores the maintenance schedule, and removes the agents on machines that are down. It is called
// after an election, once the agents have been restored from the registry.
void recover_maintenance(State& m, const Turn& turn);

// Returns true if the agent's machine is down for maintenance, in which case the agent may not
// register.
[[nodiscard]] bool machine_is_down(const State& m, const AgentInfo& agent);

// Updates an agent's planned downtime from the maintenance schedule. The agent must be in the
// allocator and must have no offers.
void schedule_agent(State& m, Slot agent);

}  // namespace meseta::master
