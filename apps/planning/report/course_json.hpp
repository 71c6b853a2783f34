// The course of a run as page JSON, for the charts of apps/web/report/run. Times are in seconds.
#pragma once

#include <string>

#include "planning/report/recording.hpp"

namespace meseta::planning {

// The levels of the whole cluster.
std::string cluster_course_json(const Recording& recording);
// Those, and frameworks, roles, waiting times, the heat map and the Gantt chart.
std::string course_json(const Recording& recording);
// Those that have begun at `end`.
std::string faults_json(const RunLayout& layout, Duration end);

}  // namespace meseta::planning
