// RunPlan is the validated description of one run of a scenario: what to run, and which files to
// write.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "engine/base/result.hpp"
#include "model/results/goals.hpp"
#include "model/scenario/scenario.hpp"

namespace meseta::planning {

struct Backend;

// The minimum, default and maximum number of data points in each line of the report's charts.
inline constexpr std::size_t kReportPointsMin = 10;
inline constexpr std::size_t kReportPoints = 4'000;
inline constexpr std::size_t kReportPointsMax = 200'000;

struct RunPlan {
  std::string scenario_path;
  const Backend* backend = nullptr;
  std::string again;  // The command that repeats the run.
  Scenario scenario;
  // The scenario in its binary encoding, as it is stored in history files.
  std::string configuration;
  std::vector<Goal> goals;
  // Descriptions of the scenario's parts that were removed because the backend does not support
  // them, each with its location in the file.
  std::vector<std::string> left_out;
  std::optional<std::string> out;
  std::optional<std::string> history;
  std::optional<std::string> trace;
  std::size_t report_points = kReportPoints;
  bool json = false;
  bool chart = false;
  // The allocation policies to compare with the scenario's own policy.
  std::vector<std::string> compare_with;
  bool detail_given = false;  // True if the scenario sets `detail` explicitly.
  // True if the run differs from the scenario file in any setting other than `detail`.
  bool changed = false;
};

// Returns a copy of `plan` that uses the allocation policy `allocator`, for one run of a policy
// comparison.
RunPlan with_policy(RunPlan plan, const std::string& allocator);

// Parses and validates the scenario's goals. `path` is the scenario's file, which error messages
// refer to.
[[nodiscard]] Result<std::vector<Goal>> goals_of(const std::string& path, const Scenario& scenario);
// Parses and validates the goals of a scenario whose simulated cluster is served to external
// frameworks. Unlike goals_of(), this accepts goals about these frameworks.
[[nodiscard]] Result<std::vector<Goal>> served_goals_of(const std::string& path,
                                                        const Scenario& scenario);

// Returns the reason why no run of the scenario can measure the goal, or an empty string if the
// goal can be measured.
std::string why_unmeasured(const Goal& goal, const Scenario& scenario);

std::vector<LossSummary> loss_summaries(const std::vector<ImportLoss>& losses);

// Returns the `meseta run` command line that repeats the plan, except for the seed.
std::string command_without_seed(const RunPlan& plan, const std::vector<std::string>& overrides);

std::vector<std::string> framework_names(const Scenario& scenario);

}  // namespace meseta::planning
