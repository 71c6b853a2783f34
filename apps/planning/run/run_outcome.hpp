// RunOutcome holds the results of a run, in the same form for every backend.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "engine/loop/loop.hpp"
#include "model/components/scenario_components.hpp"
#include "model/results/run_series.hpp"
#include "model/results/series.hpp"
#include "model/results/summary.hpp"
#include "model/results/usage.hpp"
#include "model/scenario/scenario.hpp"
#include "planning/run/tally.hpp"

namespace meseta::planning {

struct RunOutcome {
  // The summary of the run. The caller adds the results of the goals and the memory usage.
  Summary summary;
  std::vector<RunPoint> points;
  Capacity capacity;
  // One entry for each goal. Only the entries of goals about a part of the run (with `from` or
  // `to`) are meaningful.
  std::vector<GoalResult> goals;
  bool interrupted = false;  // True if a signal stopped the run early.
  // The comparison with the real cluster's job log, keyed by framework index. It is filled only if
  // several frameworks have jobs.
  std::map<std::uint32_t, RecordedFigures> recorded = {};
};

// The data about a finished run that a backend passes to outcome_of().
struct EndedRun {
  std::string backend;
  const Scenario& scenario;
  const ScenarioComponents& cast;
  const Loop& loop;
  const Usage& usage;
  const Series& series;
  MasterStats master;                   // The statistics of all masters, added together.
  std::vector<FrameworkId> frameworks;  // The id of each framework, in the order of the scenario.
  Time begin;
  Time end;
  // The backend's current time. It can be slightly later than `end`, because the backend may
  // continue briefly after the run has ended.
  Time now;
};

// Builds the outcome of a run, except for the wall-clock time. As a side effect, the tasks that are
// still waiting are added to `tally`.
[[nodiscard]] RunOutcome outcome_of(const EndedRun& run, Tally& tally);

// Adds the result of each goal to the summary.
void add_goal_results(std::span<const Goal> goals, RunOutcome& outcome);

}  // namespace meseta::planning
