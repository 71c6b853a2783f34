// PodQuota is the part of a resource quota that concerns pods. Its amounts have keys such as
// `requests.cpu`, `limits.memory` and `pods`.
#pragma once

#include <string>

#include "planning/import/kubernetes_pod.hpp"

namespace meseta::planning::kubernetes {

struct PodQuota {
  [[nodiscard]] static PodQuota read(Field quota);
  [[nodiscard]] static PodQuota of_fact(const Labels& fact);
  [[nodiscard]] Labels fact() const;

  // What the pod counts for, without zeros. Empty outside the scopes.
  [[nodiscard]] Amounts charge(const PodShape& pod) const;
  // Empty unless a container lacks a request or a limit that the quota demands.
  [[nodiscard]] std::string refusal(const PodShape& pod) const;
  // Negative if the quota is exceeded.
  [[nodiscard]] std::int64_t room(const std::string& key) const {
    return amount_in(hard, key) - amount_in(used, key);
  }
  // Whether the limits of the role have this key, so that each plan keeps to it.
  [[nodiscard]] bool limits_role(const std::string& key) const {
    return scopes.empty() && key.starts_with("requests.");
  }

  Amounts hard;
  Amounts used;
  Selector scopes;
};

// `requests.cpu` for `cpu`. Empty if pods do not count for the key.
[[nodiscard]] std::string pod_quota_key(const std::string& key);
// Sums stay within 0 and kAmountMax.
void add_charges(Amounts& to, const Amounts& charge, std::int64_t pods);

}  // namespace meseta::planning::kubernetes
