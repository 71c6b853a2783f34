// role_demand() translates the demand of a REQUEST call for the engine, and write() translates it
// back.
#pragma once

#include "engine/base/result.hpp"
#include "engine/demand/role_demand.hpp"
#include "mesos/v1/scheduler/scheduler.pb.h"

namespace meseta::api {

// Translates a demand. A shape without a name gets its digest as its name, and a missing role stays
// empty. An error message begins with the invalid field. The master does the remaining validation.
[[nodiscard]] Result<RoleDemand> role_demand(const mesos::v1::scheduler::Demand& from);

void write(const RoleDemand& demand, mesos::v1::scheduler::Demand& to);

}  // namespace meseta::api
