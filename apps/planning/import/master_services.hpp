// MasterServices converts the services in a master's namespaces to the placement rules and
// disruption budgets of a snapshot.
//
//     /abilities, /services --> rules for the tasks of /state --> attributes of the agents
//
// A placement rule cannot name an ability or an offered port. If an agent lacks an ability or a
// port that a service needs, the agent gets an attribute such as `lacks-docker` or
// `lacks-port-443`. The service gets a constraint that avoids agents with this attribute.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "planning/import/cluster_snapshot.hpp"
#include "services/report/placement_settings.hpp"
#include "text/page_values.hpp"

namespace meseta::planning {

// A group of agents that have reported the same abilities.
struct AbilityGroup {
  services::Abilities abilities;
  std::vector<std::string> agents;  // The ids of the agents in the group.
};

// Returns true if the rules come from a service's definition, and were not guessed from `/state`.
[[nodiscard]] bool is_of_service(const placement::Rules& set);

class MasterServices {
 public:
  struct Service {
    std::string space;
    std::string name;
    services::PlacementSettings terms;
    std::uint32_t at_least = 0;  // The number of healthy instances that a drain must leave running.
    std::uint32_t healthy = 0;
    // The number of instances that have been added to the snapshot so far.
    std::uint32_t instances = 0;
    // The index of the service's rules in the snapshot, or 0 until the first instance is added.
    std::uint32_t rules = 0;
  };

  // Reads the page `/services?placement=true`. `groups` is nullopt if the master has not reported
  // the agents' abilities.
  void read(Json page, std::optional<std::vector<AbilityGroup>> groups, ClusterSnapshot& into);

  // Returns the service of this task, or null if the task is not an instance of a known service.
  [[nodiscard]] Service* find(const std::string& framework_id, const std::string& task_id);
  // Counts `task` as an instance of `service`, and gives the task the service's placement rules.
  void add_instance(Service& service, SnapshotTask& task, ClusterSnapshot& into);
  // Records the ports that a task holds, such as `[80-80]`. Call it for every task with ports, also
  // outside services. `service` is what find() returns for the task.
  void add_ports(const std::string& ports, const Service* service, const SnapshotTask& task,
                 ClusterSnapshot& into);
  // Adds the services' budgets, the agents' attributes and the import losses to the snapshot. The
  // snapshot must already have all agents and tasks.
  void finish(ClusterSnapshot& into) const;

 private:
  void avoid_unable_agents(const Service& service, placement::Rules& set);

  // The services, keyed by framework id and service name.
  std::map<std::pair<std::string, std::string>, Service> services_;
  std::optional<std::vector<AbilityGroup>> groups_;
  // The services' fixed ports for which an agent can get a `lacks-port-N` attribute.
  std::set<std::uint32_t> fixed_ports_;
  // For each agent id, the services' fixed ports that other tasks already hold on that agent.
  std::map<std::string, std::set<std::uint32_t>> taken_ports_;
  // For each index into `groups_`, the abilities that the group lacks and that some service needs.
  std::map<std::size_t, std::set<services::Ability>> lacks_;
};

}  // namespace meseta::planning
