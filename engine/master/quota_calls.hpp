// on(UpdateQuotas) is the handler with which operators set quotas.
//
// The quotas are checked (quota_check.hpp) against the capacity and the existing quotas, including
// those that are still being stored. So two calls at the same time cannot contradict each other,
// and stored quotas are always valid. Offers do not count as consumed for this check.
//
// When the quotas are stored, offers for each role of the call and the roles below it are rescinded
// while it exceeds a limit, if they have some of that resource. No task is killed. Then offers are
// rescinded so that each role can get its guarantee, for each role of the call in order:
//
//     lacking(r) = the part of need(r) by which all unsatisfied guarantees exceed the free
//     resources free       = unreserved, non-revocable resources of connected agents
//
//  1. If the role lacks nothing, no offer is rescinded.
//  2. Otherwise, agent by agent in the order of ids, all offers with unreserved, non-revocable
//     resources that the role lacks are rescinded, except those for the role and the roles below.
//  3. This ends when nothing is lacking and the number of these agents is at least that of the
//     connected frameworks in the role or below, so that each can get an offer.
//
// If this is not enough, the role gets resources that are released later.
#pragma once

#include <span>

#include "engine/event/policy_calls.hpp"
#include "engine/event/records.hpp"
#include "engine/master/state.hpp"

namespace meseta::master {

void on(State& m, const UpdateQuotas& call, const Turn& turn);
void on_durable(State& m, const QuotasUpdated& record, const Turn& turn);

// Returns what the role and the roles below it use and have reserved.
[[nodiscard]] Quantities consumed_without_offers(const State& m, const Text& role);
// Rescinds offers to the role and the roles below it, until it is within its limit.
void rescind_for_limits(State& m, const Text& role, const Turn& turn);
// Rescinds offers for guarantees, of those of the roles that do not lend at present.
void rescind_for_guarantees(State& m, std::span<const Text> roles, const Turn& turn);

}  // namespace meseta::master
