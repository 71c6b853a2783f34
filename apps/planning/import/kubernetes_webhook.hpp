// Webhook is a mutating webhook that the API server calls for new pods. No object says what it does
// to them, so it is a loss of each pod that it selects.
#pragma once

#include <string>
#include <vector>

#include "planning/import/cluster_snapshot.hpp"
#include "planning/import/kubernetes_selectors.hpp"

namespace meseta::planning::kubernetes {

// The name of the configuration follows.
inline constexpr const char* kWebhookLoss = "a mutating webhook can change new pods: ";

struct Webhook {
  // The labels of a fact for each such webhook of a configuration.
  [[nodiscard]] static std::vector<Labels> read(Field configuration);
  Webhook(const std::string& configuration, const Labels& fact);

  std::string loss;
  Selector spaces;
  Selector pods;
};

// Whether it is one of a cloud that is known to change nothing that the scheduler looks at.
[[nodiscard]] bool is_harmless_webhook(const std::string& configuration,
                                       const std::vector<SeenAgent>& nodes);

}  // namespace meseta::planning::kubernetes
