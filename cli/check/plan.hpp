// CheckPlan: the valid command line of `meseta check`.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "cli/check/campaign.hpp"
#include "cli/flags/flags.hpp"
#include "engine/base/result.hpp"

namespace meseta::cli {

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

// With a command, the kinds of faults are left to the caller.
[[nodiscard]] Result<CheckPlan> plan_check(const Flags& flags);

// The names in a value of --faults. Each is that of a FaultKind, or among `names`.
[[nodiscard]] Result<std::vector<std::string>> read_kind_names(const std::string& text,
                                                               std::vector<std::string> names = {});

}  // namespace meseta::cli
