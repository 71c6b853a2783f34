// PodQuota is the part of a Kubernetes resource quota that applies to pods. Its amounts have keys
// such as `requests.cpu`, `limits.memory` and `pods`.
#pragma once

#include <string>

#include "planning/import/kubernetes_pod.hpp"

namespace meseta::planning::kubernetes {

struct PodQuota {
  [[nodiscard]] static PodQuota read(Field quota);
  [[nodiscard]] static PodQuota of_fact(const Labels& fact);
  [[nodiscard]] Labels fact() const;

  // Returns the amounts that the pod counts against this quota, omitting zeros. The result is empty
  // if the pod is outside the quota's scopes.
  [[nodiscard]] Amounts charge(const PodShape& pod) const;
  // Returns the reason for refusing the pod if a container lacks a request or limit that the quota
  // requires. Otherwise, returns an empty string.
  [[nodiscard]] std::string refusal(const PodShape& pod) const;
  // Returns how much of the quota for `key` is left. The result is negative if the quota is
  // exceeded.
  [[nodiscard]] std::int64_t remaining(const std::string& key) const {
    return amount_in(hard, key) - amount_in(used, key);
  }
  // Returns true if the import turns this key into a limit of the namespace's role, which every
  // plan respects.
  [[nodiscard]] bool limits_role(const std::string& key) const {
    return scopes.empty() && key.starts_with("requests.");
  }

  Amounts hard;
  Amounts used;
  Selector scopes;
};

// Returns the canonical form of a quota key, such as `requests.cpu` for `cpu`. Returns an empty
// string if the key does not apply to pods.
[[nodiscard]] std::string pod_quota_key(const std::string& key);
// Adds `charge` times `pods` to `to`. Each sum is clamped to the range from 0 to kAmountMax.
void add_charges(Amounts& to, const Amounts& charge, std::int64_t pods);

}  // namespace meseta::planning::kubernetes
