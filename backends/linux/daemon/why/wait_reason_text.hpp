// An Explanation states a diagnosis of the allocator in plain words.
#pragma once

#include <string>

#include "engine/allocator/offer_diagnosis.hpp"

namespace meseta {

struct Explanation {
  std::string reason;  // A short code for programs, such as `quota_limit`.
  std::string text;
};

// Returns the obstacle whose removal would help most. That is an obstacle of the framework itself
// if it has one, and otherwise the obstacle on the agents that come closest to being offered.
[[nodiscard]] OfferObstacle main_wait_reason(const ClientDiagnosis& client);

// Explains why the client gets no offers. The text is meant to follow the framework's name, as in
// `receives no offers because ...`. It names no other framework, and no role except the client's
// role and its ancestors.
[[nodiscard]] Explanation explain_wait_reason(const ClientDiagnosis& client, Time now);

}  // namespace meseta
