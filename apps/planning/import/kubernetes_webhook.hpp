// Webhook is a mutating webhook that the API server calls for new pods. No Kubernetes object says
// how a webhook changes a pod, so the import records a loss for each pod that the webhook selects.
#pragma once

#include <string>
#include <vector>

#include "planning/import/cluster_snapshot.hpp"
#include "planning/import/kubernetes_selectors.hpp"

namespace meseta::planning::kubernetes {

// The start of the text of a webhook's loss. The name of the webhook's configuration is appended.
inline constexpr const char* kWebhookLoss = "a mutating webhook can change new pods: ";

struct Webhook {
  // Reads a MutatingWebhookConfiguration. For each webhook that applies to new pods, returns the
  // labels under which Facts stores the webhook.
  [[nodiscard]] static std::vector<Labels> read(Field configuration);
  Webhook(const std::string& configuration, const Labels& fact);

  std::string loss;
  Selector namespaces;
  Selector pods;
};

// Returns true if `configuration` is a cloud provider's webhook that is known to change nothing
// that the scheduler looks at.
[[nodiscard]] bool is_harmless_webhook(const std::string& configuration,
                                       const std::vector<SnapshotAgent>& nodes);

}  // namespace meseta::planning::kubernetes
