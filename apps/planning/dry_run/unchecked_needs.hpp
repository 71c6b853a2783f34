// The unchecked needs of a service are the users, images, paths, secrets, networks and rights that
// it names, and that an agent looks up only when it launches an instance. A dry run launches
// nothing, so it cannot know whether they exist.
#pragma once

#include <set>
#include <string>

#include "services/abilities/abilities.hpp"
#include "services/state.hpp"

namespace meseta::planning {

// Returns a phrase for each such need of the target version, such as `the user www`.
[[nodiscard]] std::set<std::string> unchecked_needs(const services::Service& service,
                                                    const services::ClusterAbilities& agents);

}  // namespace meseta::planning
