// The unchecked needs of a service are the users, paths and files that it names, and that an agent
// looks up only when it launches an instance. A dry run cannot know whether they exist.
#pragma once

#include <string>
#include <vector>

#include "services/abilities/abilities.hpp"
#include "services/state.hpp"

namespace meseta::planning {

// Returns a phrase for each such need of the target version, such as `the user www`.
[[nodiscard]] std::vector<std::string> unchecked_needs(const services::Service& service,
                                                       const services::ClusterAbilities& agents);

}  // namespace meseta::planning
