// PlacementTerms are all that decides on which agents the instances of a service can run, apart
// from their resources. A master shows them to its readers, so they have no command, no variable,
// no file and no path.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "placement/condition.hpp"
#include "services/abilities/abilities.hpp"

namespace meseta::services {

struct Service;

struct PlacementTerms {
  placement::Selector constraints = {};
  std::string spread = {};       // The property of agents by which it is spread. Empty: none.
  std::uint32_t spread_max = 0;  // The most instances in one place. 0: no limit.
  bool everywhere = false;       // True for `instances: all`.
  bool stops_first = false;      // True if an instance stops before its replacement starts.
  bool bound = false;            // True if data or a folder keep each instance on its agent.
  bool mixed_versions = false;   // True if an instance runs another version than the terms have.
  std::vector<std::uint32_t> fixed_ports = {};
  std::vector<Ability> needs = {};                 // What an agent that has Docker must not lack.
  std::vector<Ability> needs_without_docker = {};  // What any other agent must not lack.
  std::string user = {};  // An agent that runs as this user does not need Ability::OtherUsers.
  // The keys of the service that need something of an agent which no agent reports.
  std::vector<std::string> unchecked = {};

  friend bool operator==(const PlacementTerms&, const PlacementTerms&) = default;
};

// Returns the terms of the service's latest version, or nothing if the state lacks that version.
[[nodiscard]] std::optional<PlacementTerms> placement_terms_of(const Service& service);

// Returns the first ability for whose lack the agent gets no instance, or nothing.
[[nodiscard]] std::optional<Ability> missing_ability(const PlacementTerms& terms,
                                                     const Abilities& agent);

}  // namespace meseta::services
