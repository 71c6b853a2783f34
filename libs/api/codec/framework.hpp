// framework_info() translates the FrameworkInfo of a subscription for the engine.
#pragma once

#include <vector>

#include "engine/base/result.hpp"
#include "engine/event/info.hpp"
#include "mesos/v1/scheduler/scheduler.pb.h"

namespace meseta::api {

// Returns true if the framework has the capability MULTI_ROLE. Each offer must then name its role.
[[nodiscard]] bool multi_role(const mesos::v1::FrameworkInfo& info);
// Returns true if the framework understands the state TASK_KILLING.
[[nodiscard]] bool supports_killing(const mesos::v1::FrameworkInfo& info);

// Translates the fields that the engine uses, and keeps the whole message, without the id, as the
// payload. An error message begins with the invalid field.
[[nodiscard]] Result<FrameworkInfo> framework_info(
    const mesos::v1::FrameworkInfo& info,
    const mesos::v1::scheduler::OfferConstraints& constraints);

using WireGroups = mesos::v1::scheduler::OfferConstraints::RoleConstraints;
[[nodiscard]] std::vector<ConstraintGroup> constraint_groups(const WireGroups& from);
void write(const std::vector<ConstraintGroup>& groups, WireGroups& to);
void write(const OfferConstraints& constraints, mesos::v1::scheduler::OfferConstraints& to);

}  // namespace meseta::api
