// Topology is the list of a scenario's agents and the tree of their fault domains.
//
// Agents are numbered in the scenario's order. Domains form a tree by their paths: `eu/a/r1` is a
// rack in the zone `eu/a` in the region `eu`. If a domain fails, all domains below it fail too.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "model/scenario/scenario.hpp"

namespace meseta {

class Topology {
 public:
  struct Agent {
    std::uint32_t agent_class = 0;  // In Scenario::cluster.
    std::uint32_t member = 0;       // Within its class.
    std::uint32_t domain = 0;       // In domains().
  };
  struct Domain {
    std::string path;
    std::uint32_t parent = 0;             // The root, with the empty path, is its own parent.
    std::vector<std::uint32_t> children;  // In the order in which they were first named.
    std::vector<std::uint32_t> agents;    // Directly in it.
  };

  explicit Topology(const std::vector<AgentClass>& cluster);

  [[nodiscard]] const std::vector<Agent>& agents() const { return agents_; }
  [[nodiscard]] const std::vector<Domain>& domains() const { return domains_; }

  // The agents of a domain and of all domains below it, by growing index; none if it is unknown.
  [[nodiscard]] std::vector<std::uint32_t> in_domain(std::string_view path) const;

 private:
  std::uint32_t domain_at(std::string_view path);
  void collect(std::uint32_t domain, std::vector<std::uint32_t>& agents) const;

  std::vector<Agent> agents_;
  std::vector<Domain> domains_;
};

}  // namespace meseta
