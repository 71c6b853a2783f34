// AgentFacts is the set of an agent's properties that offer constraints can test.
//
// Each agent has a hostname. An agent with a domain also has a region, and usually a zone.
// Constraints cannot distinguish agents that have equal facts.
#pragma once

#include <optional>
#include <string_view>

#include "engine/base/text.hpp"
#include "engine/resources/attributes.hpp"

namespace meseta {

struct AgentFacts {
  Text hostname;
  std::optional<Text> region;
  std::optional<Text> zone;
  Attributes attributes;

  friend bool operator==(const AgentFacts&, const AgentFacts&) = default;

  // Builds the facts of an agent. The region and the zone are the first two parts of a domain such
  // as `region/zone/rack`. Each is absent if the domain does not have that part.
  [[nodiscard]] static AgentFacts of(Text hostname, std::string_view domain, Attributes attributes);
};

}  // namespace meseta
