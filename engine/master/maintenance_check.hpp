// The check() functions validate the operator calls for maintenance.
//
// `plan` must include the records that are still being stored. For a valid call, check() returns
// the record to store, with hostnames in lower case. An error message begins with the name of the
// invalid field.
#pragma once

#include "engine/base/result.hpp"
#include "engine/event/operator_calls.hpp"
#include "engine/event/records.hpp"
#include "engine/master/options.hpp"
#include "engine/registry/maintenance_plan.hpp"

namespace meseta::master {

// Validates a new maintenance schedule. It rejects a window without machines, a machine that is
// listed twice, and a schedule that omits a machine that is currently down.
[[nodiscard]] Result<MaintenanceScheduled> check(const UpdateMaintenance& call,
                                                 const MaintenancePlan& plan,
                                                 const MasterOptions& options);

// Validates a call that takes machines down. Each machine must be in the schedule and must not be
// down yet.
[[nodiscard]] Result<MachinesDown> check(const StartMaintenance& call, const MaintenancePlan& plan,
                                         const MasterOptions& options);

// Validates a call that ends the maintenance of machines. Each machine must currently be down.
[[nodiscard]] Result<MachinesUp> check(const StopMaintenance& call, const MaintenancePlan& plan,
                                       const MasterOptions& options);

}  // namespace meseta::master
