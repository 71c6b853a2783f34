// PinnedJobs is the jobs of a scenario that begin a run on the agent that their trace names.
//
// Jobs get the room of an agent in the order of their traces. The others are ordinary waiting jobs.
// Reservations and quotas are not considered.
#pragma once

#include <set>
#include <string>
#include <utility>
#include <vector>

#include "model/scenario/scenario.hpp"

namespace meseta {

struct PinnedJobs {
  bool any = false;
  // The names of the jobs that cannot begin on their agent, each with that agent.
  std::set<std::pair<std::string, std::string>> refused;
  std::vector<std::string> warnings;
};

[[nodiscard]] PinnedJobs pinned_jobs(const Scenario& scenario);

}  // namespace meseta
