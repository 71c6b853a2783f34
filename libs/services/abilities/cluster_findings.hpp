// The findings of a service are the conditions that follow from facts about the cluster: the
// abilities of its agents, its quotas, and whether its master preempts.
#pragma once

#include <functional>
#include <optional>
#include <span>
#include <vector>

#include "services/abilities/abilities.hpp"
#include "services/state.hpp"

namespace meseta::services {

struct Owner;

// Returns a condition if no connected agent can run the target of the service. Agents whose
// abilities are unknown count as able.
[[nodiscard]] std::optional<Condition> find_missing_ability(const Service& service,
                                                            const ClusterAbilities& cluster);

// Returns a condition if the target of a service with slots cannot run where one of its instances
// must stay. `may_match` says whether an agent can meet the constraints of the target.
[[nodiscard]] std::optional<Condition> find_unable_home(
    const Service& service, const ClusterAbilities& cluster,
    const std::function<bool(AgentId)>& may_match);

// Returns a condition for each key that is not enforced for some instance. It also notes in each
// instance which limits it runs without, as an agent cannot add one to a running task.
[[nodiscard]] std::vector<Condition> review_limits(Service& service,
                                                   const ClusterAbilities& cluster);

// Returns the scalars that the next instance takes, with the volume that it may still lack.
[[nodiscard]] Quantities needs_of_next_instance(const Service& service, const TaskSpec& task);

// Returns a condition if a quota of the role, or the limit of a team of the owner, has no room for
// `needs`. A limit makes offers smaller, so ask this before you blame an agent for a small offer.
[[nodiscard]] std::optional<Condition> find_exceeded_limit(const Quantities& needs,
                                                           const std::string& role,
                                                           std::span<const QuotaLimit> quotas,
                                                           const Owner& owner);

// Returns a condition if the service lacks an instance for which a quota, or the limit of a team of
// its owner, has no room.
[[nodiscard]] std::optional<Condition> why_limit_stops(const Service& service,
                                                       std::span<const QuotaLimit> quotas,
                                                       const Owner& owner);

// Sets `awaits_limits` for the first moments in which a limited service gets offers that are too
// small. The limit may be the cause although `quotas` do not show that yet, so no agent is blamed.
void watch_limits(Service& service, std::span<const QuotaLimit> quotas, const Owner& owner,
                  Time now);

// Returns a condition if the service has lacked an instance for some seconds, and has no other
// explanation: no offer has come that could show one. Call it after the other findings are made.
[[nodiscard]] std::optional<Condition> watch_offers(Service& service, Time now);

}  // namespace meseta::services
