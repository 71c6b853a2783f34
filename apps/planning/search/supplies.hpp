// Supply is a capacity requirement: the chosen agents must together provide a minimum amount of
// something, regardless of how the tasks are placed.
//
// A supply concerns a set of tasks, such as all tasks that can only run on certain agents. It
// measures these tasks either by one resource or by their number. An agent provides the amount that
// such tasks already use on it, plus the amount for which it has free capacity. So tasks on chosen
// agents are assumed to stay there.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "planning/search/domain_loss_check.hpp"

namespace meseta::planning {

struct Supply {
  std::vector<double> per_agent;  // For each agent, the amount that it provides.
  double needs = 0;
  // If true, the requirement must be met even without the failure domain that provides the most.
  bool survives_domain_loss = false;
  std::string what = {};

  // Returns the amount that the chosen agents provide beyond `needs`. The result is negative if
  // they provide too little.
  [[nodiscard]] double surplus(const Selection& chosen, const DomainLossCheck& survival) const;
};

// Returns the capacity requirements of the cluster's tasks. All agents that a search can choose
// must currently be present in `cluster`. Up to `tolerated` tasks may be left unplaced.
[[nodiscard]] std::vector<Supply> supplies_of(const Arrangement& cluster,
                                              const EligibleAgents& reach,
                                              const DomainLossCheck& survival,
                                              std::uint64_t tolerated = 0);

}  // namespace meseta::planning
