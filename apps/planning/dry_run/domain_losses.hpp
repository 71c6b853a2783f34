// A domain loss is the end of all agents of one failure domain in a ClusterCopy.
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

// An agent that lacks the property `kind` is a domain of its own.
[[nodiscard]] Result<ImageDomains> image_domains(const ClusterImage& cluster,
                                                 const std::string& kind);

// Each loss has a process of its own, so `copy` stays as it is. `group_size` domains are first lost
// together. If that leaves ample room, they are not lost one by one.
[[nodiscard]] DomainLosses lose_each(ClusterCopy& copy, const ImageDomains& domains,
                                     Duration time_max, std::size_t group_size);

}  // namespace meseta::planning
