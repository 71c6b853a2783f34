// PinnedJobs tells which jobs of a scenario can start the run on the agent that their trace names
// for them.
//
// Jobs claim an agent's capacity in the order in which the traces list them. A job that does not
// fit waits like any other job. Reservations and quotas are ignored.
#pragma once

#include <set>
#include <string>
#include <utility>
#include <vector>

#include "model/scenario/scenario.hpp"

namespace meseta {

struct PinnedJobs {
  bool any = false;
  // The jobs that cannot start on their named agent, as pairs of job name and agent name.
  std::set<std::pair<std::string, std::string>> refused;
  std::vector<std::string> warnings;
};

[[nodiscard]] PinnedJobs pinned_jobs(const Scenario& scenario);

}  // namespace meseta
