// A ClusterImage describes a real cluster with the engine's types. It holds what a new leader would
// find in the registry, and what the agents would report when they reregister.
//
// Unlike a scenario, an image has the ports, reservations and volumes of each task.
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

// The epoch of all agent ids and framework ids in an image. The number in such an id is an index
// into ClusterImage::agents or ClusterImage::frameworks.
inline constexpr std::uint32_t kImageEpoch = 1;

struct ImageAgent {
  std::string id;  // The agent's id in the real cluster.
  RegisterAgent registration;
  bool offered = true;
  Resources hidden_use;  // The resources used by tasks that the caller is not allowed to see.
};

struct ImageFramework {
  // The framework's id in the real cluster. It is empty for a placeholder framework, which holds
  // the resources of one role's aggregated or hidden tasks.
  std::string id;
  FrameworkInfo info;
  bool pauses_lending = false;
};

struct ClusterImage {
  Time now;
  MasterOptions options;
  Duration drain_delay = minutes(10);
  std::vector<ImageAgent> agents;
  std::vector<ImageFramework> frameworks;
  std::vector<Record> records;  // The registry records for drains and maintenance.
  // Describes, for the user, each part of the real cluster that the image lacks and what is assumed
  // instead.
  std::vector<std::string> gaps;
  // True if the real master may preempt tasks that the simulated master does not preempt.
  bool hides_victims = false;
  // The abilities of the agents, keyed by the agent ids of this image.
  services::ClusterAbilities abilities = {};
  // The limits of the acting framework's team, as the real master reports them.
  std::vector<services::QuotaLimit> team_limits = {};
  // The number of live tasks that the caller may see, including the tasks that the image holds only
  // as a sum of resources.
  std::size_t task_count = 0;
};

// Builds an image from the master's endpoints. `changed` is the id of the framework that will act
// in the dry run. Tasks of other frameworks that cannot be preempted or drained are aggregated into
// one executor for each agent and role.
[[nodiscard]] Result<ClusterImage> read_cluster_image(const AskMaster& ask,
                                                      const std::string& changed, Time now);

}  // namespace meseta::planning
