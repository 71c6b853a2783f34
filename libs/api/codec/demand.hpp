// role_demand() reads the demand in a REQUEST. write() is the other direction.
#pragma once

#include "engine/base/result.hpp"
#include "engine/demand/role_demand.hpp"
#include "mesos/v1/scheduler/scheduler.pb.h"

namespace meseta::api {

// A shape without a name is named by its digest. The role stays empty if it is not given. Errors
// begin with the field. The master checks the rest.
[[nodiscard]] Result<RoleDemand> role_demand(const mesos::v1::scheduler::Demand& from);

void write(const RoleDemand& demand, mesos::v1::scheduler::Demand& to);

}  // namespace meseta::api
