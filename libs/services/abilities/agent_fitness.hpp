// AgentFitness says how well each agent of a cluster suits one task. It evaluates the table in
// needs.cpp once for each group of agents with the same abilities.
#pragma once

#include <cstdint>
#include <vector>

#include "services/abilities/needs.hpp"

namespace meseta::services {

class AgentFitness {
 public:
  // All arguments must outlive this object. If `cluster` is null, all agents suit the task equally
  // well.
  AgentFitness(const ClusterAbilities* cluster, const Service& service, const TaskSpec& task);

  // Returns true if the agent's abilities are not known yet, and could turn out to be insufficient
  // for the task.
  [[nodiscard]] bool is_awaited(AgentId agent) const;
  [[nodiscard]] bool is_unable(AgentId agent) const { return find(agent).missing != nullptr; }
  // Returns a description of the ability that the agent lacks. is_unable() must be true for the
  // agent.
  [[nodiscard]] UnfitReason unfit_reason(AgentId agent) const;
  // Returns the non-essential needs of the task that the agent does not meet, as the bit set
  // Fitness::unmet.
  [[nodiscard]] std::uint32_t unmet_needs(AgentId agent) const { return find(agent).unmet; }
  // Returns true if the cluster has another agent that can run the task and suits it better than
  // this agent.
  [[nodiscard]] bool has_better_agent(AgentId agent) const;

 private:
  [[nodiscard]] Fitness find(AgentId agent) const;

  const ClusterAbilities* cluster_;
  const Service& service_;
  const TaskSpec& task_;
  std::vector<Fitness> groups_;
  // The lowest Fitness::unmet among the groups of agents that can run the task, or UINT32_MAX if no
  // group can.
  std::uint32_t best_ = UINT32_MAX;
};

}  // namespace meseta::services
