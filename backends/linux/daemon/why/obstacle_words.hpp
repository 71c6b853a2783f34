// Explanation is a diagnosis of the allocator in plain words.
#pragma once

#include <string>

#include "engine/allocator/offer_diagnosis.hpp"

namespace meseta {

struct Explanation {
  std::string reason;  // One word for programs, such as `quota_limit`.
  std::string text;
};

// The obstacle on the agents that come closest to an offer. To remove it helps most.
[[nodiscard]] OfferObstacle main_obstacle(const ClientDiagnosis& client);

// The text follows the name of the framework: `receives no offers because ...`. It names no other
// framework, and no role but the client's and those above it.
[[nodiscard]] Explanation explain_obstacle(const ClientDiagnosis& client, Time now);

}  // namespace meseta
