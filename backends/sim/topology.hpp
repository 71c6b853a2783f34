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
    std::uint32_t agent_class = 0;  // The index of the agent's class in Scenario::cluster.
    std::uint32_t member = 0;       // The index of the agent within its class.
    std::uint32_t domain = 0;       // The index of the agent's domain in domains().
  };
  struct Domain {
    std::string path;
    // The index of the parent domain. The root, whose path is empty, is its own parent.
    std::uint32_t parent = 0;
    // The indices of the child domains, in the order in which the scenario first names them.
    std::vector<std::uint32_t> children;
    std::vector<std::uint32_t> agents;  // The agents directly in this domain, not in its children.
  };

  explicit Topology(const std::vector<AgentClass>& cluster);

  [[nodiscard]] const std::vector<Agent>& agents() const { return agents_; }
  [[nodiscard]] const std::vector<Domain>& domains() const { return domains_; }

  // Returns the indices of the agents in the domain `path` and in all domains below it, in
  // ascending order. The result is empty if there is no such domain.
  [[nodiscard]] std::vector<std::uint32_t> in_domain(std::string_view path) const;

 private:
  std::uint32_t domain_at(std::string_view path);
  void collect(std::uint32_t domain, std::vector<std::uint32_t>& agents) const;

  std::vector<Agent> agents_;
  std::vector<Domain> domains_;
};

}  // namespace meseta
