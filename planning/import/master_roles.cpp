// The weights and quotas of a master.
#include <map>
#include <string>

#include "planning/import/json_milli.hpp"
#include "planning/import/master_priorities.hpp"
#include "planning/import/master_state.hpp"

namespace meseta::planning {

namespace {

void add_seen_weight(Json entry, std::string_view role_key, ClusterSnapshot& into) {
  const std::string role = text_in(entry, role_key);
  const auto weight = json_at(entry, "weight");
  if (weight && !role.empty()) into.weights[role] = json_milli(*weight, role, "weight", into);
}

// Each amount is a number on a page, and an object with `value` in the operator API.
std::map<std::string, std::int64_t> seen_quota_amounts(Json quota, std::string_view key,
                                                       const std::string& role, bool keeps_zero,
                                                       ClusterSnapshot& into) {
  std::map<std::string, std::int64_t> amounts;
  for (const auto& [name, value] : members_in(quota, key)) {
    const std::int64_t milli = json_milli(object_in(value, "value"), role, name, into);
    if (milli == 0 && !keeps_zero) continue;
    if (SeenAmounts().find(name) == nullptr) {
      into.lose("left out quotas of resources other than cpus, mem, disk and gpus", name,
                {Errs::Optimistic});
    } else {
      amounts[name] = milli;
    }
  }
  return amounts;
}

void add_seen_priorities(Json quota, const std::string& role, ClusterSnapshot& into) {
  SeenQuota& made = into.quotas[role];
  made.lend = is_set(quota, "lend");
  made.priority = seen_priority(quota, "priority", role, into);
  made.priority_max = seen_priority(quota, "priority_max", role, into);
}

void add_seen_role(Json entry, ClusterSnapshot& into) {
  add_seen_weight(entry, "name", into);
  const auto quota = json_at(entry, "quota");
  if (!quota) return;
  const std::string role = text_in(entry, "name");
  // Before Mesos had limits of their own, it wrote no `consumed`, and 0 for what is not limited.
  const bool has_limits = json_at(*quota, "consumed").has_value();
  SeenQuota& made = into.quotas[role];
  made.guarantees = seen_quota_amounts(*quota, "guarantee", role, false, into);
  made.limits = json_at(*quota, "limit")
                    ? seen_quota_amounts(*quota, "limit", role, has_limits, into)
                    : made.guarantees;
  add_seen_priorities(*quota, role, into);
}

}  // namespace

bool read_master_roles(Json page, ClusterSnapshot& into) {
  const std::vector<Json> weights = list_in(page, "");
  const bool is_weights = page.is_array() && (weights.empty() || json_at(weights[0], "weight"));
  if (!is_weights && !has_list(page, "roles") && !json_at(page, "get_roles") &&
      !json_at(page, "get_weights") && !json_at(page, "get_quota")) {
    return false;
  }
  into.has_role_list = true;
  for (const Json entry : weights) add_seen_weight(entry, "role", into);
  for (const Json entry : list_in(page, "/get_weights/weight_infos")) {
    add_seen_weight(entry, "role", into);
  }
  for (const Json entry : list_in(page, "/get_roles/roles")) add_seen_weight(entry, "name", into);
  for (const Json entry : list_in(page, "roles")) add_seen_role(entry, into);
  for (const Json config : list_in(page, "/get_quota/status/configs")) {
    const std::string role = text_in(config, "role");
    into.quotas[role] = {seen_quota_amounts(config, "guarantees", role, false, into),
                         seen_quota_amounts(config, "limits", role, true, into)};
    add_seen_priorities(config, role, into);
  }
  return true;
}

}  // namespace meseta::planning
