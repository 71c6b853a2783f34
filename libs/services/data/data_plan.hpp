// A DataPlan is a services file, adjusted so that its services still see their existing data after
// it is deployed.
//
// The rule is that after `meseta up`, each folder that had data shows the same data, unless the
// file has stopped naming these data. If that is not possible, planning fails and nothing changes.
// A plan never copies data.
//
//  1. Existing data stay in their volumes, whichever service the file assigns them to.
//  2. A new folder goes into a volume that its services already use, if there is such a volume.
//  3. If a new service mounts the data of a service that was removed from the file, this counts as
//     a rename. The new service gets the volumes, and the old service stops.
//  4. If an earlier release deployed a mount without its subpath, the mount keeps showing the whole
//     volume.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "engine/base/result.hpp"
#include "services/data/project_match.hpp"
#include "services/state.hpp"

namespace meseta::services {

struct DataPlan {
  // The adjusted file. Its tasks name the volumes and folders that really hold the data, and the
  // sizes of the volumes.
  Stack stack;
  ProjectMatch match;
  // Maps the old name of each renamed service to its new name.
  std::map<std::string, std::string> successors;
  // For each service that owns volumes, the entries to add to its Service::data_names.
  std::map<std::string, std::vector<DataName>> names;
  // For each service, a message that tells the user how the plan differs from the file.
  std::map<std::string, std::string> notes;
  // Warnings about existing data that stay unused while a service gets an empty folder.
  std::vector<std::string> unused_data_warnings;
};

[[nodiscard]] Result<DataPlan> plan_data(const Stack& stack, const State& state);

// Moves the volumes of each renamed service to the service with the new name. Call this function
// before the services of the plan's stack are updated.
void hand_over_data(const DataPlan& plan, State& state);
// Stores the Compose project, and the names that the project uses for its data, in the services of
// the state. Call this function after the services of the plan's stack have been updated.
void remember_project(const DataPlan& plan, State& state);

}  // namespace meseta::services
