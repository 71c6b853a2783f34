// A ClusterImage is a real cluster in the terms of the engine: what a new leader would find in
// its registry, and what the agents would tell it.
//
// Unlike a scenario it has the ports, reservations and volumes of each task.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "engine/event/records.hpp"
#include "engine/event/registration_messages.hpp"
#include "engine/master/options.hpp"
#include "planning/import/master_pages.hpp"
#include "services/abilities/abilities.hpp"

namespace meseta::planning {

// The epoch of the ids in an image. Their numbers are positions in its lists.
inline constexpr std::uint32_t kImageEpoch = 1;

struct ImageAgent {
  std::string id;  // The real one.
  RegisterAgent registration;
  bool offered = true;
  Resources unseen;  // Used by tasks that the caller may not see.
};

struct ImageFramework {
  std::string id;  // The real one. Empty: it stands for the summed or unseen tasks of a role.
  FrameworkInfo info;
  bool pauses_lending = false;
};

struct ClusterImage {
  Time now;
  MasterOptions options;
  Duration drain_delay = minutes(10);
  std::vector<ImageAgent> agents;
  std::vector<ImageFramework> frameworks;
  std::vector<Record> records;    // Drains and maintenance, as the registry has them.
  std::vector<std::string> gaps;  // What is left out, and what takes its place.
  bool hides_victims = false;     // The real master may preempt tasks that this one does not.
  services::ClusterAbilities abilities = {};           // By the ids of the image.
  std::vector<services::QuotaLimit> team_limits = {};  // As the real master has them.
};

// `changed`: the id of the framework that will act. The tasks of others that nothing can end are
// summed up, as one executor for each agent and role.
[[nodiscard]] Result<ClusterImage> read_cluster_image(const AskMaster& ask,
                                                      const std::string& changed, Time now);

}  // namespace meseta::planning
