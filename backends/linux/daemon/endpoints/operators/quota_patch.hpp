// A quota patch changes some settings of a role's quota, and keeps the others.
//
//     PATCH /quota/shop   {"limits": {"cpus": {"value": 3}}, "priority": null, "force": true}
//
// The keys are the fields of QuotaConfig in the operator API, and the value null removes a setting.
// The master fills in the other settings from the current quota, so the client does not need
// permission to read quotas.
#pragma once

#include <string>

#include "api/master/call.hpp"
#include "engine/allocator/quotas.hpp"

namespace meseta {

[[nodiscard]] Result<api::MasterChange> read_quota_patch(const std::string& role,
                                                         const std::string& body);

// Copies the settings that a patch leaves unchanged, as listed in `kept`, from the role's `present`
// quota to `config`.
void keep_quota_settings(const Quota& present, const api::KeptQuota& kept, QuotaConfig& config);

}  // namespace meseta
