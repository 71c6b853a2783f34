// This file converts the time series of a run (its "course") to JSON for the charts in
// apps/web/report/run. All times are in seconds.
#pragma once

#include <string>

#include "planning/report/recording.hpp"

namespace meseta::planning {

// Returns the time series of the whole cluster, such as its utilization and its waiting tasks.
std::string cluster_course_json(const Recording& recording);
// Returns the data for all charts of a run: the whole cluster, the faults, the frameworks, the
// roles, the waiting times, the heat map and the Gantt chart.
std::string course_json(const Recording& recording);
// Returns the faults that have begun by the time `end`.
std::string faults_json(const RunLayout& layout, Duration end);

}  // namespace meseta::planning
