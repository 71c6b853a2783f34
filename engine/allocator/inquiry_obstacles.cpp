// Finds the first obstacle that keeps an agent from being offered to a client. The checks are made
// in the same order as in an allocation run.
#include <algorithm>

#include "engine/allocator/demand_search.hpp"
#include "engine/allocator/inquiry.hpp"
#include "engine/demand/copy.hpp"

namespace meseta {

namespace {

OfferObstacle wait_reason_of(Exclusion exclusion) {
  switch (exclusion) {
    case Exclusion::NotWhitelisted:
      return OfferObstacle::NotWhitelisted;
    case Exclusion::GpuAgent:
      return OfferObstacle::GpuAgent;
    case Exclusion::RemoteRegion:
      return OfferObstacle::RemoteRegion;
    case Exclusion::Constraints:
      return OfferObstacle::Constraints;
    case Exclusion::Policy:
      return OfferObstacle::Policy;
  }
  return OfferObstacle::Constraints;
}

// Returns the capabilities that a client needs to use all of these resources.
Capabilities needed_for(const Resources& resources) {
  Capabilities needed;
  resources.for_each([&](const Resource& resource) {
    needed.revocable_resources |= resource.revocable;
    needed.shared_resources |= resource.shared;
    needed.reservation_refinement |= resource.reserved() && resource.reservations->size() > 1;
  });
  return needed;
}

Capabilities without(Capabilities needed, const Capabilities& known) {
  needed.revocable_resources &= !known.revocable_resources;
  needed.shared_resources &= !known.shared_resources;
  needed.reservation_refinement &= !known.reservation_refinement;
  return needed;
}

}  // namespace

bool Allocator::Inquiry::is_enough(const Request& ask, const Resources& offer) const {
  const bool demanding = state_.demands.clients.test(ask.client);
  return (demanding || state_.large_enough(offer, ask.client)) && offer.contains(ask.demand);
}

ObstacleDetails Allocator::Inquiry::shortfall(const Request& ask, OfferObstacle kind,
                                              const Resources& there) const {
  ObstacleDetails found{.kind = kind, .there = there.quantities()};
  found.lacking = ask.demand - found.there;
  return found;
}

// Returns `offer` without the shared volumes that are already held. Such volumes alone do not
// justify an offer.
Resources Allocator::Inquiry::counted_part(AgentSlot slot, const Resources& offer) const {
  return state_.agents[slot].sharing ? state_.volumes.without_held(slot, offer) : offer;
}

// Returns the obstacle if the agent has too few free resources that the client can use. Otherwise
// returns no value, and sets `usable` to these resources.
std::optional<ObstacleDetails> Allocator::Inquiry::check_usable(const Request& ask, AgentSlot slot,
                                                                Resources& usable) {
  const AgentEntry& agent = state_.agents[slot];
  if (!is_enough(ask, agent.total)) return shortfall(ask, OfferObstacle::TooSmall, agent.total);
  const Resources free = counted_part(slot, agent.free);
  if (free.empty()) return shortfall(ask, OfferObstacle::NothingFree, free);
  if (!is_enough(ask, free)) return shortfall(ask, OfferObstacle::TooLittleFree, free);
  if (!agent.mixed) {
    usable = agent.free;
    return std::nullopt;
  }
  const ClientEntry& client = state_.clients[ask.client];
  const Resources for_role = free.allocatable_to(client.role.view());
  if (!is_enough(ask, for_role)) return shortfall(ask, OfferObstacle::Reserved, for_role);
  state_.notes.role_offers.clear();
  usable = state_.role_offer(agent, ask.client).resources;
  const Resources counted = counted_part(slot, usable);
  if (is_enough(ask, counted)) return std::nullopt;
  ObstacleDetails found = shortfall(ask, OfferObstacle::Unusable, counted);
  found.needed = without(needed_for(for_role), client.capabilities);
  return found;
}

// Returns the time until which the client's filters reject this offer, or no value if no filter
// rejects it.
std::optional<Time> Allocator::Inquiry::refused_until(const Request& ask, AgentSlot slot,
                                                      const Resources& offer) const {
  std::optional<Time> until;
  state_.filters.for_each(slot, [&](ClientSlot client, const Resources& refused, Time end) {
    if (client != ask.client || end < ask.at || !refused.contains(offer)) return;
    until = std::max(until.value_or(end), end);
  });
  return until;
}

std::optional<ObstacleDetails> Allocator::Inquiry::check_filters_and_turns(
    const Request& ask, AgentSlot slot, const Resources& offer) const {
  if (const auto until = refused_until(ask, slot, offer)) {
    return ObstacleDetails{.kind = OfferObstacle::Refused, .when = until};
  }
  if (!ask.turns) return std::nullopt;
  const std::optional<Time> next = state_.turns.next(ask.client, slot, state_.agents[slot].free);
  if (!next || *next <= ask.at) return std::nullopt;
  return ObstacleDetails{.kind = OfferObstacle::RecentlyOffered, .when = *next - Duration{1}};
}

// Reduces `offer` to what limits, the maximum offer size and the guarantees of other roles allow.
// If the reduced offer would be too small, returns the obstacle and leaves `offer` unchanged.
std::optional<ObstacleDetails> Allocator::Inquiry::apply_limits(const Request& ask, AgentSlot slot,
                                                                Resources& offer) const {
  if (!state_.cuts()) return std::nullopt;
  Limits limits = state_.quotas.room(state_.clients[ask.client].quota);
  Resources before = offer;
  const Resources within_teams = state_.teams.cut_to_limits(ask.client, offer);
  Resources part = limits.cut(within_teams);
  const auto cut_by = [&](OfferObstacle kind) {
    ObstacleDetails found = shortfall(ask, kind, counted_part(slot, part));
    found.bounds = bounds(ask, kind, before, part);
    return found;
  };
  if (!is_enough(ask, counted_part(slot, part))) return cut_by(OfferObstacle::Limit);
  limits.lower(state_.options.max_offer);
  before = part;
  part = limits.cut(within_teams);
  if (!is_enough(ask, counted_part(slot, part))) return cut_by(OfferObstacle::MaxOffer);
  before = part;
  part = state_.offer_limit(ask.client).cut(within_teams);
  if (!is_enough(ask, counted_part(slot, part))) return cut_by(OfferObstacle::Headroom);
  offer = std::move(part);
  return std::nullopt;
}

Allocator::Inquiry::Finding Allocator::Inquiry::inspect_shape(const ShapeEntry& shape,
                                                              const Request& ask, AgentSlot slot) {
  const Text& role = state_.clients[ask.client].role;
  if (shape.constraints && shape.constraints->excludes(role, state_.exclusions.facts(slot))) {
    return {{.kind = OfferObstacle::Constraints}, {}};
  }
  Resources usable;
  if (auto found = check_usable(ask, slot, usable)) return {*std::move(found), {}};
  // The agent has enough of each amount, but it may lack suitable GPU cards, ports or disks.
  if (!state_.candidates.idle(slot) || !copy_of(*shape.shape, usable, 0)) {
    return {shortfall(ask, OfferObstacle::TooLittleFree, usable), {}};
  }
  DemandSearch search(state_, ask.client);
  DemandSearch::Offer offer = search.on(slot, shape);
  if (offer.copies == 0) {
    return {apply_limits(ask, slot, usable).value_or(shortfall(ask, OfferObstacle::Limit, usable)),
            {}};
  }
  if (const auto until = search.refused_until(offer, ask.at)) {
    return {{.kind = OfferObstacle::Refused, .when = until}, {}};
  }
  const std::optional<Time> next = state_.turns.next(ask.client, slot, state_.agents[slot].free);
  if (ask.turns && next && *next > ask.at) {
    return {{.kind = OfferObstacle::RecentlyOffered, .when = *next - Duration{1}}, {}};
  }
  return {{}, std::move(offer.resources), shape.priority};
}

// Checks each wanted shape of the client's demand against the agent. Returns the result for the
// shape that passes the most checks.
Allocator::Inquiry::Finding Allocator::Inquiry::inspect_shapes(Request ask, AgentSlot slot) {
  Finding best{{.kind = OfferObstacle::Constraints}, {}};
  for (const ShapeEntry& shape : state_.demands.of(ask.client).shapes()) {
    if (shape.wanted() == 0 || best.wait_reason.kind == OfferObstacle::None) continue;
    ask.demand = quantities_of(*shape.shape);
    Finding found = inspect_shape(shape, ask, slot);
    if (found.wait_reason.kind > best.wait_reason.kind) best = std::move(found);
  }
  return best;
}

Allocator::Inquiry::Finding Allocator::Inquiry::inspect(const Request& ask, AgentSlot slot) {
  const AgentEntry& agent = state_.agents[slot];
  if (!agent.can_be_offered()) return {{.kind = OfferObstacle::Deactivated}, {}};
  if (const auto excluded = state_.exclusions.why(ask.client, slot)) {
    return {{.kind = wait_reason_of(*excluded)}, {}};
  }
  if (state_.demands.clients.test(ask.client)) return inspect_shapes(ask, slot);
  Resources offer;
  if (auto found = check_usable(ask, slot, offer)) return {*std::move(found), {}};
  if (auto found = check_filters_and_turns(ask, slot, offer)) return {*std::move(found), {}};
  if (auto found = apply_limits(ask, slot, offer)) return {*std::move(found), {}};
  if (const auto until = refused_until(ask, slot, offer)) {
    return {{.kind = OfferObstacle::Refused, .when = until}, {}};
  }
  return {{}, std::move(offer)};
}

}  // namespace meseta
