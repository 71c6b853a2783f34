// DomainLossCheck checks whether tasks can be placed again after the loss of any one failure
// domain.
//
// The lost agents are treated as deleted from the cluster, so they do not count for `spread`. No
// task is preempted.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "planning/questions/failure_domains.hpp"
#include "planning/search/eligible_agents.hpp"
#include "planning/search/exhaustive_search.hpp"

namespace meseta::planning {

// DomainRule assigns agents to failure domains by their class, so that it also applies to agents
// that a plan adds.
struct DomainRule {
  std::string kind = "none";
  std::string noun = {};
  // For each class, the name of its failure domain. An empty name means that each agent of the
  // class is a domain of its own. The list is empty if no failures are considered.
  std::vector<std::string> of_class = {};

  // Builds the rule for the scenario. `kind` is a value that failure_domains() accepts, or `none`.
  [[nodiscard]] static Result<DomainRule> read(const Scenario& scenario,
                                               const std::optional<std::string>& kind,
                                               bool with_empty_classes);
};

// A task that cannot be placed again after the loss of some failure domain. A plan keeps no spare
// capacity for such a task.
struct ExposedTask {
  std::uint32_t task = 0;
  std::string domain;
  std::string why;
};

struct DomainLossCheck {
  DomainLossCheck(const ClusterState& state, const DomainRule& rule);

  // Removes the agents of a failure domain from the cluster, and returns their tasks that must be
  // placed again.
  [[nodiscard]] std::vector<std::uint32_t> fail_domain(Arrangement& cluster,
                                                       std::uint32_t domain) const;
  // Returns a phrase such as `after the loss of zone a`.
  [[nodiscard]] std::string after_loss_text(std::uint32_t domain) const;

  // Returns true if, for the loss of each failure domain, some placement exists for the displaced
  // tasks. Like exempt_unplaceable() and held_back(), this leaves the cluster unchanged.
  [[nodiscard]] bool survives_all_losses(Arrangement& cluster,
                                         ExhaustiveSearch::Proof& proof) const;
  // Finds the tasks that cannot be placed after the loss of some failure domain in `cluster` as it
  // is, marks them in `exempt`, and returns them. If `rules_only` is true, tasks that merely lack
  // free capacity are not included.
  std::vector<ExposedTask> exempt_unplaceable(Arrangement& cluster, const EligibleAgents& reach,
                                              bool rules_only);
  // Returns the largest number of tasks from one lost failure domain that `spread` keeps waiting
  // until the lost agents are deleted from the cluster.
  [[nodiscard]] std::uint64_t held_back(Arrangement& cluster) const;

  std::string noun;
  // The failure domains. The list is empty if no failures are considered.
  std::vector<FailureDomains::Domain> domains;
  // For each agent, the index of its failure domain, or kNowhere if the agent fails individually.
  std::vector<std::uint32_t> shared_domain;
  // For each task of the state, whether it is exempt from having to be placed again after a
  // failure.
  std::vector<bool> exempt;
};

// Returns the task's name with its framework, such as `7 of web`, because task names are unique
// only within a framework.
[[nodiscard]] std::string task_label(const ClusterState& state, std::uint32_t task);
// Returns the reason why the task cannot be placed, such as `too little mem (3 agents)`.
[[nodiscard]] std::string unplaced_reason(Arrangement& cluster, std::uint32_t task);

}  // namespace meseta::planning
