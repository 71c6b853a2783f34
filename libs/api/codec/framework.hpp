// framework_info() reads how a framework describes itself in a subscription.
#pragma once

#include <vector>

#include "engine/base/result.hpp"
#include "engine/event/info.hpp"
#include "mesos/v1/scheduler/scheduler.pb.h"

namespace meseta::api {

// Whether the framework may have several roles, so that each offer must name its role.
[[nodiscard]] bool multi_role(const mesos::v1::FrameworkInfo& info);
// Whether the framework understands the state TASK_KILLING.
[[nodiscard]] bool knows_killing(const mesos::v1::FrameworkInfo& info);

// Fields that the engine uses are translated. The whole description, without the id, is the
// payload. Errors begin with the field.
[[nodiscard]] Result<FrameworkInfo> framework_info(
    const mesos::v1::FrameworkInfo& info,
    const mesos::v1::scheduler::OfferConstraints& constraints);

using WireGroups = mesos::v1::scheduler::OfferConstraints::RoleConstraints;
[[nodiscard]] std::vector<ConstraintGroup> constraint_groups(const WireGroups& from);
void write(const std::vector<ConstraintGroup>& groups, WireGroups& to);
void write(const OfferConstraints& constraints, mesos::v1::scheduler::OfferConstraints& to);

}  // namespace meseta::api
