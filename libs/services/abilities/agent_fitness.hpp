// AgentFitness is how well each agent of a cluster suits one task. It consults the table of needs
// once for each group of agents.
#pragma once

#include <cstdint>
#include <vector>

#include "services/abilities/needs.hpp"

namespace meseta::services {

class AgentFitness {
 public:
  // All arguments must outlive it. With a null `cluster`, all agents suit the task equally.
  AgentFitness(const ClusterAbilities* cluster, const Service& service, const TaskSpec& task);

  // Returns true if the agent's report has not come yet, and could show that it is unable.
  [[nodiscard]] bool is_awaited(AgentId agent) const;
  [[nodiscard]] bool is_unable(AgentId agent) const { return find(agent).missing != nullptr; }
  // Returns what an unable agent lacks.
  [[nodiscard]] Misfit misfit_of(AgentId agent) const;
  // Returns `unmet` of the agent's Fitness.
  [[nodiscard]] std::uint32_t unmet(AgentId agent) const { return find(agent).unmet; }
  // Returns true if the cluster has an agent that is able and suits the task better.
  [[nodiscard]] bool has_better(AgentId agent) const;

 private:
  [[nodiscard]] Fitness find(AgentId agent) const;

  const ClusterAbilities* cluster_;
  const Service& service_;
  const TaskSpec& task_;
  std::vector<Fitness> groups_;
  std::uint32_t best_ = UINT32_MAX;  // The lowest `unmet` of an able group.
};

}  // namespace meseta::services
