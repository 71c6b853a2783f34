// RunPlan is one run of a scenario, checked: what is run, and which files are written.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "engine/base/result.hpp"
#include "model/results/goals.hpp"
#include "model/scenario/scenario.hpp"

namespace meseta::planning {

struct Backend;

// Points of each line of a report.
inline constexpr std::size_t kReportPointsMin = 10;
inline constexpr std::size_t kReportPoints = 4'000;
inline constexpr std::size_t kReportPointsMax = 200'000;

struct RunPlan {
  std::string scenario_path;
  const Backend* backend = nullptr;
  std::string again;  // The command that repeats the run.
  Scenario scenario;
  std::string configuration;  // The scenario, encoded.
  std::vector<Goal> goals;
  std::vector<std::string> left_out;  // What the backend does not support, each with its place.
  std::optional<std::string> out;
  std::optional<std::string> history;
  std::optional<std::string> trace;
  std::size_t report_points = kReportPoints;
  bool json = false;
  bool chart = false;
  std::vector<std::string> compare_with;  // Allocation policies besides that of the scenario.
  bool detail_given = false;              // False if the scenario names no `detail`.
  bool changed = false;  // True if the run differs from its file by more than `detail`.
};

// The plan of one of the runs that `plan` compares.
RunPlan with_policy(RunPlan plan, const std::string& allocator);

// The goals of the scenario that was read from `path`.
[[nodiscard]] Result<std::vector<Goal>> goals_of(const std::string& path, const Scenario& scenario);
// The same for a cluster that is served. It may have goals about external frameworks.
[[nodiscard]] Result<std::vector<Goal>> served_goals_of(const std::string& path,
                                                        const Scenario& scenario);

// Why no run of the scenario has the figure of the goal. Empty: it has.
std::string why_unmeasured(const Goal& goal, const Scenario& scenario);

std::vector<LossSummary> loss_summaries(const std::vector<ImportLoss>& losses);

// `meseta run` with all that repeats the plan, except its seed.
std::string command_without_seed(const RunPlan& plan, const std::vector<std::string>& overrides);

std::vector<std::string> framework_names(const Scenario& scenario);

}  // namespace meseta::planning
