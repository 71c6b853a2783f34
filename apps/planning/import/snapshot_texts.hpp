// Snapshot texts are the two files of an imported cluster: its scenario and its list of tasks.
//
// The snapshot must be simplified and renamed. Nothing here is ordered by names, so that the
// anonymous texts of a cluster have the same order as its other ones.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "planning/import/cluster_snapshot.hpp"

namespace meseta::planning {

struct ScenarioHead {
  std::string name;
  std::string task_file;              // Relative to the scenario.
  std::vector<std::string> comments;  // Lines without control characters.
};

struct ScenarioText {
  std::string yaml;
  std::size_t classes = 0;
  bool within_limits = true;  // Of the size of the file, its classes and their attributes.
};

[[nodiscard]] ScenarioText snapshot_scenario(const ClusterSnapshot& snapshot,
                                             const ScenarioHead& head);
// The name of the class of each agent.
[[nodiscard]] std::vector<std::string> class_names_of(const std::vector<SeenAgent>& agents);
// Empty if there are no tasks.
[[nodiscard]] std::string snapshot_task_list(const ClusterSnapshot& snapshot);

}  // namespace meseta::planning
