// The misfits of a service are the agents and places that had no room for it, each with its reason.
// Offers come in turns, so the latest one alone would blame another agent each time.
#pragma once

#include <string>

#include "services/state.hpp"

namespace meseta::services {

inline constexpr const char* kHasMaintenance = "has a maintenance";
inline constexpr const char* kPlaceIsFull = "has the most instances that spread allows";

// `reason` follows the name, as in `lacks mem`.
void note_misfit(Service& service, const std::string& name, std::string reason);
// Sets the obstacle, such as `each of 3 agents lacks mem, node-4 lacks ports`.
void sum_up_misfits(Service& service);
void clear_misfits(Service& service);

}  // namespace meseta::services
