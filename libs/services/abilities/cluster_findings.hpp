// The findings of a service are the conditions that follow from facts about the cluster: the
// abilities of the agents, the quotas, and whether the master preempts.
#pragma once

#include <functional>
#include <optional>
#include <span>
#include <vector>

#include "services/abilities/abilities.hpp"
#include "services/state.hpp"

namespace meseta::services {

struct Owner;

// Returns a condition if no connected agent can run the service's target version. An agent whose
// abilities are unknown is assumed to be able to run it.
[[nodiscard]] std::optional<Condition> find_missing_ability(const Service& service,
                                                            const ClusterAbilities& cluster);

// For a service whose instances are tied to particular agents, returns a condition if one of these
// agents cannot run the target version. `may_match` must return whether an agent can meet the
// constraints of the target version.
[[nodiscard]] std::optional<Condition> find_unfit_bound_agent(
    const Service& service, const ClusterAbilities& cluster,
    const std::function<bool(AgentId)>& may_match);

// Returns a condition for each key of the service that is not enforced for some instance. It also
// records in each instance which limits the instance runs without, because an agent cannot add a
// limit to a running task.
[[nodiscard]] std::vector<Condition> find_unenforced_limits(Service& service,
                                                            const ClusterAbilities& cluster);

// Returns the scalar resources that the service's next instance needs, including the disk for its
// volume if the volume must still be created.
[[nodiscard]] Quantities needs_of_next_instance(const Service& service, const TaskSpec& task);

// Returns a condition if allocating `needs` would exceed a quota of `role`, or the limit of a team
// that `owner` belongs to. Such a limit makes offers smaller, so call this function before blaming
// an agent for a small offer.
[[nodiscard]] std::optional<Condition> find_exceeded_limit(const Quantities& needs,
                                                           const std::string& role,
                                                           std::span<const QuotaLimit> quotas,
                                                           const Owner& owner);

// Returns a condition if the service lacks an instance, and launching that instance would exceed a
// quota or the limit of the owner's team.
[[nodiscard]] std::optional<Condition> find_blocking_limit(const Service& service,
                                                           std::span<const QuotaLimit> quotas,
                                                           const Owner& owner);

// Sets Progress::awaits_limits for a short time after a service that has a quota or a team's limit
// begins to get offers that are too small. The limit may be the cause although `quotas` does not
// show that yet, so no agent is blamed during that time.
void update_limits_wait(Service& service, std::span<const QuotaLimit> quotas, const Owner& owner,
                        Time now);

// Returns a condition if the service has lacked an instance for several seconds without any known
// reason, because it has received no offer at all. Call this function after the service's other
// findings have been computed.
[[nodiscard]] std::optional<Condition> check_missing_offers(Service& service, Time now);

}  // namespace meseta::services
