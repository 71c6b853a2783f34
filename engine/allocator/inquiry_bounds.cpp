// Finds the limits and guarantees that make an offer too small.
#include <algorithm>

#include "engine/allocator/inquiry.hpp"
#include "engine/resources/role.hpp"

namespace meseta {

namespace {

bool at_or_above(const Text& role, const Text& other) {
  return role == other || is_ancestor(role.view(), other.view());
}

}  // namespace

// Returns the limit on the resource `name` that has the least unused amount, among the limits of
// the client's role, of the roles above it, and of its teams. A tie goes to the first limit in that
// order.
RoleAmount Allocator::Inquiry::limit_of(ClientSlot client, const ResourceName& name) const {
  const Text& role = state_.clients[client].role;
  RoleAmount least{{}, name, {}};
  Quantity least_room = Limits::kUnlimited;
  for (Text at = role; !at.empty(); at = Text(parent(at.view()))) {
    const Quota* const quota = state_.quotas.find(at);
    if (quota == nullptr || quota->limits.get(name) == Limits::kUnlimited) continue;
    const Quantity limit = quota->limits.get(name);
    const Quantity remaining = limit.without(state_.quotas.consumed(at).get(name));
    if (remaining >= least_room) continue;
    least_room = remaining;
    least = {at, name, limit};
  }
  for (const std::uint32_t index : state_.teams.teams_of(client)) {
    const TeamBooks::Team& team = state_.teams.limited()[index];
    const Quantity remaining = state_.teams.remaining(team).get(name);
    if (remaining >= least_room) continue;
    least_room = remaining;
    least = {{}, name, team.limits.get(name), team.terms.name};
  }
  return least;
}

// Returns a role for whose guarantee the resource `name` is withheld from `role`, with the amount
// that this guarantee lacks. The result is the first role by name whose own guarantee is
// unsatisfied and not lent, other than `role` and its ancestors. Such a role exists whenever
// resources are withheld.
RoleAmount Allocator::Inquiry::other_guarantee(const Text& role, const ResourceName& name) const {
  RoleAmount owed{{}, name, {}};
  state_.quotas.for_each([&](const Text& other, const Quota& quota) {
    if (!owed.role.empty() || at_or_above(other, role) || state_.quotas.lends(other)) return;
    const Quantity consumed = state_.quotas.consumed(other).get(name);
    const Quantity lacking = quota.guarantee.get(name).without(consumed);
    if (lacking > Quantity{}) owed = {other, name, lacking};
  });
  return owed;
}

// Returns true if the client needs more of the resource `name` than the reduced offer `part` has.
bool Allocator::Inquiry::falls_short(const Request& ask, const Resources& part,
                                     const ResourceName& name) const {
  const Quantity there = part.total(name);
  if (!part.contains(ask.demand)) return ask.demand.get(name) > there;
  const std::vector<Quantities>& smallest = state_.smallest_for(ask.client);
  return smallest.empty() ||
         std::any_of(smallest.begin(), smallest.end(),
                     [&](const Quantities& wanted) { return wanted.get(name) > there; });
}

std::vector<RoleAmount> Allocator::Inquiry::bounds(const Request& ask, OfferObstacle kind,
                                                   const Resources& before,
                                                   const Resources& part) const {
  std::vector<RoleAmount> found;
  if (kind == OfferObstacle::MaxOffer) return found;
  const Text& role = state_.clients[ask.client].role;
  const Quantities left = part.scalars();
  before.scalars().for_each([&](const ResourceName& name, Quantity amount) {
    if (left.get(name) == amount || !falls_short(ask, part, name)) return;
    found.push_back(kind == OfferObstacle::Limit ? limit_of(ask.client, name)
                                                 : other_guarantee(role, name));
  });
  return found;
}

std::vector<RoleAmount> Allocator::Inquiry::at_limit(const Request& ask) const {
  const ClientEntry& client = state_.clients[ask.client];
  Limits remaining = state_.quotas.room(client.quota);
  remaining.lower(state_.teams.remaining(ask.client));
  std::vector<Quantities> wanted = state_.smallest_for(ask.client);
  if (!ask.demand.empty()) wanted = {ask.demand};
  Quantities beyond;
  for (const Quantities& one : wanted) {
    const Quantities lacking = one - remaining.cap(one);
    if (lacking.empty()) return {};
    beyond = beyond.max(lacking);
  }
  std::vector<RoleAmount> found;
  beyond.for_each(
      [&](const ResourceName& name, Quantity) { found.push_back(limit_of(ask.client, name)); });
  return found;
}

}  // namespace meseta
