// PlacementSettings are the settings of a service, other than its resources, that decide on which
// agents its instances can run. A master shows them to clients with read access, so they contain no
// commands, variables, files or paths.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "placement/condition.hpp"
#include "services/abilities/abilities.hpp"

namespace meseta::services {

struct Service;

struct PlacementSettings {
  placement::Selector constraints = {};
  // The agent property, such as a zone, over whose values the instances are spread. Empty if the
  // service has no `spread`.
  std::string spread = {};
  // The maximum number of instances for each value of the `spread` property. 0 means no limit.
  std::uint32_t spread_max = 0;
  // True if the service has `instances: all`, and so runs one instance on each matching agent.
  bool everywhere = false;
  bool stops_first = false;  // True if an instance stops before its replacement starts.
  bool is_bound = false;     // True if a volume or a host folder ties each instance to its agent.
  // True if some instance runs a different version than the version that these terms describe.
  bool mixed_versions = false;
  std::vector<std::uint32_t> fixed_ports = {};
  // The abilities that the service needs on an agent that has Docker.
  std::vector<Ability> needs = {};
  // The abilities that the service needs on an agent without Docker.
  std::vector<Ability> needs_without_docker = {};
  // The user that the tasks run as. An agent that runs as this user does not need
  // Ability::OtherUsers.
  std::string user = {};
  // The keys of the service whose requirements cannot be checked, because agents do not report the
  // necessary facts.
  std::vector<std::string> unchecked = {};

  friend bool operator==(const PlacementSettings&, const PlacementSettings&) = default;
};

// Returns the placement settings of the service's target version, or nothing if the service runs a
// version that the state lacks after a restore.
[[nodiscard]] std::optional<PlacementSettings> placement_terms_of(const Service& service);

// Returns the first ability that the service needs and the agent lacks, or nothing if the agent
// lacks no needed ability.
[[nodiscard]] std::optional<Ability> missing_ability(const PlacementSettings& terms,
                                                     const Abilities& agent);

}  // namespace meseta::services
