// A DataPlan is a file as it must be deployed so that its services go on showing their data.
//
// The rule: after an `up`, each folder that had data shows the same data, unless the file no longer
// names them. Otherwise there is no plan, and nothing changes. No plan copies data.
//
//  1. Existing data stay in the volumes that have them, whichever service the file gives them to.
//  2. A new folder goes into a volume that its services use already, if there is one.
//  3. A new service that mounts the data of one that has left the file is that service under a new
//     name. It gets the volumes, and the old one stops.
//  4. A mount that an earlier release has deployed without its subpath stays the whole volume.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "engine/base/result.hpp"
#include "services/data/project_match.hpp"
#include "services/state.hpp"

namespace meseta::services {

struct DataPlan {
  Stack stack;  // Its tasks name the places that have the data, and their sizes.
  ProjectMatch match;
  std::map<std::string, std::string> successors;       // For each renamed service, its new name.
  std::map<std::string, std::vector<DataName>> names;  // For each owner, the names that it gains.
  std::map<std::string, std::string> notes;  // For each service, what differs from the file.
  // Sentences about data that stay unused while a service gets an empty folder.
  std::vector<std::string> left_behind;
};

[[nodiscard]] Result<DataPlan> plan_data(const Stack& stack, const State& state);

// Gives the volumes of renamed services to their successors. Call it before the services of the
// plan's stack are updated.
void hand_over_data(const DataPlan& plan, State& state);
// Stores the project and the names of its data. Call it after they are updated.
void remember_project(const DataPlan& plan, State& state);

}  // namespace meseta::services
