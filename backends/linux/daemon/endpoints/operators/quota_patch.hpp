// A quota patch changes some settings of a role's quota, and keeps the others.
//
//     PATCH /quota/shop   {"limits": {"cpus": {"value": 3}}, "priority": null, "force": true}
//
// The keys are those of a QuotaConfig in the operator API, and null removes a setting. The master
// completes the patch, so its client needs no right to read quotas.
#pragma once

#include <string>

#include "api/master/call.hpp"
#include "engine/allocator/quotas.hpp"

namespace meseta {

[[nodiscard]] Result<api::MasterChange> read_quota_patch(const std::string& role,
                                                         const std::string& body);

// Copies the settings that the patch does not name from the role's present quota.
void keep_quota_settings(const Quota& present, const api::KeptQuota& kept, QuotaConfig& config);

}  // namespace meseta
