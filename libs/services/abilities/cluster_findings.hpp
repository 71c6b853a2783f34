// The findings of a service are the conditions that follow from facts about the cluster: the
// abilities of its agents, its quotas, and whether its master preempts.
#pragma once

#include <optional>
#include <span>
#include <vector>

#include "services/abilities/abilities.hpp"
#include "services/state.hpp"

namespace meseta::services {

// Returns a condition if no connected agent can run the target of the service, or if an instance
// belongs to an agent that cannot. Agents whose abilities are unknown count as able.
[[nodiscard]] std::optional<Condition> find_missing_ability(const Service& service,
                                                            const ClusterAbilities& cluster);

// Returns a condition for each key that is not enforced for some instance. It also notes in each
// instance which limits it runs without, as an agent cannot add one to a running task.
[[nodiscard]] std::vector<Condition> review_limits(Service& service,
                                                   const ClusterAbilities& cluster);

// Returns a condition if the service lacks an instance that a quota has no room for.
[[nodiscard]] std::optional<Condition> find_exceeded_quota(const Service& service,
                                                           std::span<const QuotaLimit> quotas);

}  // namespace meseta::services
