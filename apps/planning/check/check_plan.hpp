// CheckPlan is the valid command line of `meseta check`.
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
  std::string out;                     // The folder for shrunk scenarios.
  std::optional<std::string> history;  // The file for the events of the only seed.
  bool require_coverage = false;
  bool json = false;
  std::optional<std::string> junit = {};  // The file for the results as JUnit XML.
};

}  // namespace meseta::planning
