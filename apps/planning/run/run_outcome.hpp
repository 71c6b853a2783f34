// RunOutcome: the results of a run, in the same form for each backend.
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
  Summary summary;  // Without goals and memory usage.
  std::vector<RunPoint> points;
  Capacity capacity;
  std::vector<GoalResult> goals;  // By goal, for those about a part of the run.
  bool interrupted = false;       // A signal stopped the run early.
  std::map<std::uint32_t, RecordedFigures> recorded = {};  // By framework, if several have jobs.
};

// What a backend knows of a run that has ended.
struct EndedRun {
  std::string backend;
  const Scenario& scenario;
  const ScenarioComponents& cast;
  const Loop& loop;
  const Usage& usage;
  const Series& series;
  MasterStats master;                   // The sum over all masters.
  std::vector<FrameworkId> frameworks;  // By index.
  Time begin;
  Time end;
  Time now;  // The backend may have continued for a short time after `end`.
};

// Without the wall time. Adds the tasks that still wait to the tally.
[[nodiscard]] RunOutcome outcome_of(const EndedRun& run, Tally& tally);

// Adds the result of each goal to the summary.
void add_goal_results(std::span<const Goal> goals, RunOutcome& outcome);

}  // namespace meseta::planning
