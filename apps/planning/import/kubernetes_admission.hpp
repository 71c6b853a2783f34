// Admission is what the API server does to a new pod before the scheduler sees it: it adds
// defaults, and it can refuse the pod.
//
// A refusal is a clause without names, so that an anonymous scenario can have it.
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
  using Quotas = std::map<std::string, PodQuota>;  // By the name of their fact.

  explicit Admission(const Facts& facts);

  // Returns the refusal, or an empty text. It does not test whether quotas have room, as that
  // depends on the pods that end.
  [[nodiscard]] std::string admit(PodShape& pod);

  [[nodiscard]] Quotas& quotas(const std::string& space) { return quotas_[space]; }
  // One for each webhook that selects such a pod.
  [[nodiscard]] std::vector<std::string> webhook_losses(const std::string& space,
                                                        const Labels& labels) const;

 private:
  [[nodiscard]] std::string add_priority_class(PodShape& pod) const;
  [[nodiscard]] std::string add_runtime_class(PodShape& pod) const;
  [[nodiscard]] std::string apply_namespace(PodShape& pod) const;
  [[nodiscard]] std::string apply_limit_ranges(PodShape& pod);

  const Facts& facts_;
  std::map<std::string, std::vector<LimitRange>> ranges_;  // By namespace, like the next.
  std::map<std::string, Quotas> quotas_;
  std::vector<Webhook> webhooks_;
};

}  // namespace meseta::planning::kubernetes
