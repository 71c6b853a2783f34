// CheckPlan holds the parsed and validated command line of `meseta check`.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "planning/check/campaign.hpp"

namespace meseta::planning {

struct CheckPlan {
  std::string scenario_path;
  std::vector<std::string> overrides;
  std::string faults;  // The value of --faults.
  Campaign::Options campaign;
  std::string out;  // The folder to which the shrunk (minimized) scenarios of failures are written.
  // The file to which the events of the run are written, if requested. This requires a check with a
  // single seed.
  std::optional<std::string> history;
  bool require_coverage = false;
  bool json = false;
  // The file to which the results are written as JUnit XML, if requested.
  std::optional<std::string> junit = {};
};

}  // namespace meseta::planning
