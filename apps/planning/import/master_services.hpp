// MasterServices are the services of a master's namespaces, as rules and budgets of a snapshot.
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
#include "services/report/placement_terms.hpp"
#include "text/page_values.hpp"

namespace meseta::planning {

// The agents that have reported the same abilities.
struct AbilityGroup {
  services::Abilities abilities;
  std::vector<std::string> agents;  // Their ids.
};

// Returns true if the rules come from a service's definition, and were not guessed from `/state`.
[[nodiscard]] bool is_of_service(const placement::Rules& set);

class MasterServices {
 public:
  struct Service {
    std::string space;
    std::string name;
    services::PlacementTerms terms;
    std::uint32_t at_least = 0;  // The healthy instances that a drain must leave.
    std::uint32_t healthy = 0;
    std::uint32_t instances = 0;  // The instances that have been added to the snapshot.
    std::uint32_t rules = 0;      // It is 0 until the first instance is added.
  };

  // Reads the page `/services?placement=true`. `groups` is absent if the master has not told them.
  void read(Json page, std::optional<std::vector<AbilityGroup>> groups, ClusterSnapshot& into);

  // Returns the service of this task, or null if the task is no instance of a known service.
  [[nodiscard]] Service* find(const std::string& framework_id, const std::string& task_id);
  // Gives the task of one instance the rules of its service.
  void add_instance(Service& service, SeenTask& task, ClusterSnapshot& into);
  // Notes the ports that any task holds, as in `[80-80]`. `service` is the result of find().
  void add_ports(const std::string& ports, const Service* service, const SeenTask& task,
                 ClusterSnapshot& into);
  // Adds the budgets, the attributes and the losses. The snapshot must have all agents and tasks.
  void finish(ClusterSnapshot& into) const;

 private:
  void avoid_unable_agents(const Service& service, placement::Rules& set);

  std::map<std::pair<std::string, std::string>, Service> services_;  // By framework id and name.
  std::optional<std::vector<AbilityGroup>> groups_;
  std::set<std::uint32_t> fixed_ports_;  // The ports for which agents can get an attribute.
  // By the id of an agent: the fixed ports of services that other tasks hold there.
  std::map<std::string, std::set<std::uint32_t>> taken_ports_;
  // For each group of agents, by its index: the abilities whose lack keeps a service away.
  std::map<std::size_t, std::set<services::Ability>> lacks_;
};

}  // namespace meseta::planning
