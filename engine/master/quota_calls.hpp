// on(UpdateQuotas) handles the call with which operators set quotas.
//
// The new quotas are checked (see quota_check.hpp) against the cluster's capacity and against the
// existing quotas, including those that are still being stored. So two concurrent calls cannot
// contradict each other, and the stored quotas are always valid. Offers do not count as consumed in
// this check.
//
// Once the quotas are durable, limits are enforced first. While a role of the call exceeds its
// limit for a resource, offers of that resource to the role and its subroles are rescinded. No task
// is killed. Then offers are rescinded so that each role of the call, in order, can get its
// guarantee:
//
//     free        = the unreserved, non-revocable free resources of the connected agents
//     lacking(r)  = min(need(r), all unsatisfied guarantees - free)
//
//  1. If the role lacks nothing, no offer is rescinded.
//  2. Otherwise the agents are visited in order of id. On each agent, all offers with unreserved,
//     non-revocable resources that the role lacks are rescinded, except offers to the role and its
//     subroles.
//  3. This stops when the role lacks nothing, and offers were rescinded on at least as many agents
//     as the role and its subroles have connected frameworks, so that each can get an offer.
//
// If this is not enough, the role has to wait for resources that are released later.
#pragma once

#include <span>

#include "engine/event/policy_calls.hpp"
#include "engine/event/records.hpp"
#include "engine/master/state.hpp"

namespace meseta::master {

void on(State& m, const UpdateQuotas& call, const Turn& turn);
void on_durable(State& m, const QuotasUpdated& record, const Turn& turn);

// Returns the resources that the role and its subroles use or have reserved. Offers do not count.
[[nodiscard]] Quantities consumed_without_offers(const State& m, const Text& role);
// Rescinds offers to the role and its subroles until the role is within its quota limits.
void rescind_for_limits(State& m, const Text& role, const Turn& turn);
// Rescinds offers to other roles, so that each of `roles` can get its guarantee. Roles that
// currently lend their guarantee are skipped.
void rescind_for_guarantees(State& m, std::span<const Text> roles, const Turn& turn);

}  // namespace meseta::master
