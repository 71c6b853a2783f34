// These functions produce the text of an imported cluster's two files: the scenario and the task
// list.
//
// The snapshot must already be simplified and renamed. Nothing is sorted by name here, so an
// anonymous import lists everything in the same order as a normal import of the same cluster.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "planning/import/cluster_snapshot.hpp"

namespace meseta::planning {

struct ScenarioHead {
  std::string name;
  std::string task_file;  // The path of the task list, relative to the scenario.
  // The comment lines at the top of the scenario. They must not contain control characters.
  std::vector<std::string> comments;
};

struct ScenarioText {
  std::string yaml;
  std::size_t classes = 0;
  // True if the file's size, the number of classes and the classes' attributes are within the
  // limits of a scenario.
  bool within_limits = true;
};

[[nodiscard]] ScenarioText snapshot_scenario(const ClusterSnapshot& snapshot,
                                             const ScenarioHead& head);
// Returns the name of each agent's class, in the order of `agents`.
[[nodiscard]] std::vector<std::string> class_names_of(const std::vector<SnapshotAgent>& agents);
// Returns the task list as CSV, or an empty string if there are no tasks.
[[nodiscard]] std::string snapshot_task_list(const ClusterSnapshot& snapshot);

}  // namespace meseta::planning
