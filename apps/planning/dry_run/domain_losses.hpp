// A domain loss is the simulated failure of all agents in one failure domain of a ClusterCopy.
#pragma once

#include <map>
#include <set>
#include <string>

#include "planning/dry_run/cluster_copy.hpp"
#include "planning/dry_run/dry_run.hpp"

namespace meseta::planning {

struct ImageDomains {
  std::string noun;
  std::map<std::string, std::set<AgentId>> agents;
};

// Groups the agents into failure domains by their property `kind`. An agent that lacks the property
// forms its own domain.
[[nodiscard]] Result<ImageDomains> image_domains(const ClusterImage& cluster,
                                                 const std::string& kind);

// Simulates the loss of each domain in a separate process, so `copy` is not changed. To save time,
// groups of `group_size` domains are first lost together. If the cluster recovers from a group's
// loss with enough spare capacity, that group's domains are not simulated one by one.
[[nodiscard]] DomainLosses simulate_losses(ClusterCopy& copy, const ImageDomains& domains,
                                           Duration time_max, std::size_t group_size);

}  // namespace meseta::planning
