// The unchecked needs of a service are the users, images, paths, secrets, networks and rights that
// the service names, and that an agent looks up only when it launches an instance. A dry run
// launches nothing, so it cannot know whether these things exist.
#pragma once

#include <set>
#include <string>

#include "services/abilities/abilities.hpp"
#include "services/state.hpp"

namespace meseta::planning {

// Returns a phrase, such as `the user www`, for each thing that the service's target version needs
// and that a dry run cannot check.
[[nodiscard]] std::set<std::string> unchecked_needs(const services::Service& service,
                                                    const services::ClusterAbilities& agents);

}  // namespace meseta::planning
