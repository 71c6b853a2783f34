// The misfits of a service are the agents and places that had no room for it, each with its reason.
// Offers come in turns, so the latest one alone would blame another agent each time.
#pragma once

#include <string>

#include "services/state.hpp"

namespace meseta::services {

void note_misfit(Service& service, const std::string& name, Misfit misfit);
[[nodiscard]] bool has_misfit(const Service& service, Misfit::Kind kind);
// Sets the obstacle, such as `each of 3 agents lacks mem, node-4 lacks ports`.
void sum_up_misfits(Service& service);
void clear_misfits(Service& service);

}  // namespace meseta::services
