// Admission does what the Kubernetes API server does to a new pod before the scheduler sees the
// pod: it adds defaults, and it can refuse the pod.
//
// The reason for a refusal is a clause that contains no names from the cluster, so that it can
// appear in an anonymous scenario.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "planning/import/kubernetes_facts.hpp"
#include "planning/import/kubernetes_limit_range.hpp"
#include "planning/import/kubernetes_quota.hpp"
#include "planning/import/kubernetes_webhook.hpp"

namespace meseta::planning::kubernetes {

class Admission {
 public:
  // The quotas of one namespace, keyed by the name of the fact that describes each quota.
  using Quotas = std::map<std::string, PodQuota>;

  explicit Admission(const Facts& facts);

  // Adds the defaults to `pod`. Returns the reason why the pod is refused, or an empty string if it
  // is admitted. Does not test whether the quotas have enough left for the pod, because that
  // depends on which pods end.
  [[nodiscard]] std::string admit(PodShape& pod);

  [[nodiscard]] Quotas& quotas(const std::string& space) { return quotas_[space]; }
  // Returns the text of one import loss for each webhook that selects a pod with these labels in
  // the namespace `space`.
  [[nodiscard]] std::vector<std::string> webhook_losses(const std::string& space,
                                                        const Labels& labels) const;

 private:
  [[nodiscard]] std::string add_priority_class(PodShape& pod) const;
  [[nodiscard]] std::string add_runtime_class(PodShape& pod) const;
  [[nodiscard]] std::string apply_namespace(PodShape& pod) const;
  [[nodiscard]] std::string apply_limit_ranges(PodShape& pod);

  const Facts& facts_;
  // The limit ranges, keyed by namespace. `quotas_` has the same keys.
  std::map<std::string, std::vector<LimitRange>> ranges_;
  std::map<std::string, Quotas> quotas_;
  std::vector<Webhook> webhooks_;
};

}  // namespace meseta::planning::kubernetes
