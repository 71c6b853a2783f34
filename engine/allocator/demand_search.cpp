#include "engine/allocator/demand_search.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include "engine/base/prefetch.hpp"
#include "engine/demand/copy.hpp"

namespace meseta {

// If a search rejects more agents than this, it is too slow to repeat for each offer. The search
// then lists agents for all wanted copies at once.
constexpr std::uint32_t kRejectedMax = 64;
// The index returns agents in no particular memory order. So each agent's data is prefetched this
// many iterations before the agent is ranked.
constexpr std::size_t kRankedPrefetch = 4;

namespace {

// A fast test that returns true if `free` has enough amounts and GPU cards for one copy of the
// shape. It also returns false for complex shapes, such as shapes with ports. Only copy_of() can
// decide these, and it is many times slower.
bool plainly_fits(const DemandShape& shape, const Resources& free) {
  const Resources& wanted = shape.resources;
  if (shape.ports > 0 || !wanted.simple()) return false;
  const std::int64_t gpus = wanted.gpus().milli;
  if (gpus == 0) return free.contains(wanted);
  if (!free.scalars().contains(wanted.scalars())) return false;
  if (shape.cards == 0 && gpus > Cards::kMilliMax && gpus % Cards::kMilliMax != 0) return false;
  std::int64_t missing =
      shape.cards > 0 ? shape.cards : (gpus + Cards::kMilliMax - 1) / Cards::kMilliMax;
  const std::int64_t part = gpus / missing;
  const Cards cards = free.cards();
  for (std::uint32_t card = 0, end = cards.end(); missing > 0 && card < end; ++card) {
    if (cards.get(card) >= part) --missing;
  }
  return missing == 0;
}

}  // namespace

const Text* only_hostname_of(const DemandShape& shape) {
  if (shape.constraints.size() != 1 || shape.constraints[0].constraints.size() != 1) return nullptr;
  const auto& [selector, predicate] = shape.constraints[0].constraints[0];
  const bool names_host = selector.kind == AttributeSelector::Kind::Hostname &&
                          predicate.kind == AttributePredicate::Kind::TextEquals;
  return names_host ? &predicate.text : nullptr;
}

Allocator::DemandSearch::DemandSearch(State& state, ClientSlot client)
    : state_(state),
      client_(client),
      demand_(state.demands.of(client)),
      spread_(demand_.placement() == PreferredPlacement::Spread) {
  if (state.cuts()) limits_ = state.offer_limit(client);
}

void Allocator::DemandSearch::update_index() {
  Demands& demands = state_.demands;
  if (!std::exchange(demands.indexed, true)) {
    state_.candidates.for_each_idle([&](AgentSlot agent) { demands.outdated.add(agent); });
  }
  for (const AgentSlot agent : demands.outdated.all()) {
    if (state_.candidates.idle(agent)) {
      demands.index.set(agent, state_.agents[agent].free);
    } else {
      demands.index.erase(agent);
    }
  }
  demands.outdated.clear();
}

// Returns the agent's free resources that the client can use for the shape, or null if the shape
// cannot be offered on the agent.
const Resources* Allocator::DemandSearch::usable(AgentSlot slot, const ShapeEntry& shape) {
  if (!state_.candidates.idle(slot)) return nullptr;
  if (!state_.exclusions.none() && state_.exclusions.excluded(slot).test(client_)) return nullptr;
  if (shape.constraints &&
      shape.constraints->excludes(state_.clients[client_].role, state_.exclusions.facts(slot))) {
    return nullptr;
  }
  const AgentEntry& agent = state_.agents[slot];
  state_.notes.role_offers.clear();
  return agent.mixed ? &state_.role_offer(agent, client_).resources : &agent.free;
}

bool Allocator::DemandSearch::has_room(AgentSlot agent, const ShapeEntry& shape) {
  const Resources* const free = usable(agent, shape);
  return free != nullptr && copy_of(*shape.shape, *free, 0).has_value();
}

Allocator::DemandSearch::Offer Allocator::DemandSearch::cut_offer(AgentSlot slot,
                                                                  const ShapeEntry& shape,
                                                                  std::uint32_t copies_max) {
  Offer offer{.agent = slot};
  const Resources* const free = usable(slot, shape);
  if (free == nullptr) return offer;
  Resources left = *free;
  const auto take = [&](const Resources& from) {
    return copy_of(*shape.shape, from, state_.demands.turn);
  };
  const auto suspects = state_.suspect_cards.find(state_.agent_ids[slot]);
  for (; offer.copies < copies_max; ++offer.copies) {
    const auto copy =
        suspects == state_.suspect_cards.end() ? take(left) : suspects->second.choose(left, take);
    if (!copy) break;
    if (limits_) {
      const Quantities sum = offer.resources.ordinary() + copy->ordinary();
      if (limits_->cap(sum) != sum) {
        held_back_ = true;
        offer.capped = state_.options.max_offer.cap(sum) != sum;
        break;
      }
      if (!free->simple() && state_.teams.is_limited(client_) &&
          !state_.teams.admits(client_, offer.resources + *copy)) {
        held_back_ = true;
        break;
      }
    }
    left -= *copy;
    offer.resources += *copy;
  }
  return offer;
}

Allocator::DemandSearch::Offer Allocator::DemandSearch::on(AgentSlot agent,
                                                           const ShapeEntry& shape) {
  return cut_offer(agent, shape,
                   spread_ ? 1 : std::min(demand_.due(shape), demand_.offer_copies_max()));
}

std::optional<Time> Allocator::DemandSearch::refused_until(const Offer& offer, Time at) const {
  std::optional<Time> until;
  state_.filters.for_each(offer.agent, [&](ClientSlot client, const Resources& refused, Time end) {
    if (client != client_ || end < at || !refused.contains(offer.resources.quantities())) return;
    until = std::max(until.value_or(end), end);
  });
  return until;
}

bool Allocator::DemandSearch::is_offerable(const Offer& offer) {
  if (offer.copies == 0) return false;
  const bool held =
      (with_turns_ && state_.turns.next(client_, offer.agent, state_.agents[offer.agent].free)) ||
      (state_.filters.any_of(client_) && with_filters_ && refused_until(offer, state_.seen));
  held_back_ = held_back_ || held;
  return !held;
}

// Returns true if the shape can be offered on the agent, so that the agent needs a rank. To save
// time, the actual offer is computed only if a limit, a filter or a similar obstacle might prevent
// it, or if the shape does not plainly fit.
bool Allocator::DemandSearch::may_be_offerable(AgentSlot agent, const ShapeEntry& shape) {
  if (!limits_ && !state_.agents[agent].mixed && !state_.turns.any(agent) &&
      !state_.filters.any_of(client_)) {
    const Resources* const free = usable(agent, shape);
    if (free == nullptr) return false;
    if (plainly_fits(*shape.shape, *free)) return true;
  }
  return is_offerable(on(agent, shape));
}

// Calls `take(agent)` for each agent that may have enough free capacity for the shape, until a call
// returns true.
template <class Take>
void Allocator::DemandSearch::search_agents(const ShapeEntry& shape, Take&& take) {
  const Resources& needed = shape.shape->resources;
  // If the shape exceeds the client's limits, only reserved or revocable resources can help, and
  // most clusters have none.
  const bool limited = limits_ && limits_->cap(needed.ordinary()) != needed.ordinary();
  held_back_ = held_back_ || limited;
  if (limited && state_.mixed_agents.empty()) return;
  update_index();
  const Demands& demands = state_.demands;
  const auto visit = [&](AgentSlot agent) {
    return (!limited || state_.mixed_agents.test(agent)) && take(agent);
  };
  const Text* const hostname = only_hostname_of(*shape.shape);
  const auto only =
      hostname == nullptr ? std::nullopt : state_.exclusions.only_agent_called(*hostname);
  if (!only) {
    demands.index.search(needed, demand_.placement(), demands.turn, visit);
  } else if (*only != kNoSlot) {
    visit(*only);
  }
}

// Calls `take(offer)` for each agent on which the shape can be offered, until a call returns true.
template <class Take>
void Allocator::DemandSearch::search(const ShapeEntry& shape, Take&& take) {
  rejected_ = 0;
  search_agents(shape, [&](AgentSlot agent) {
    Offer offer = on(agent, shape);
    if (is_offerable(offer)) return take(std::move(offer));
    ++rejected_;
    return false;
  });
}

// Searches agents for the shape. If the demand prefers packing and the first agent is found
// quickly, returns the offer on that agent. Otherwise returns no value, and fills `shape.agents`
// with agents for all the copies that can be offered.
std::optional<Allocator::DemandSearch::Offer> Allocator::DemandSearch::find_agents(
    ShapeEntry& shape) {
  std::optional<Offer> first;
  std::uint32_t copies = 0;
  search(shape, [&](Offer offer) {
    if (!spread_ && rejected_ <= kRejectedMax) {
      first = std::move(offer);
      return true;
    }
    shape.agents.push_back(offer.agent);
    return (copies += offer.copies) >= demand_.due(shape);
  });
  std::reverse(shape.agents.begin(), shape.agents.end());
  return first;
}

// Returns an offer on the next usable agent in `shape.agents`, or no value if no agent is left.
// With spreading, each listed agent gets an equal share of the copies. With packing, one agent gets
// copies until it is full.
std::optional<Allocator::DemandSearch::Offer> Allocator::DemandSearch::next_listed(
    ShapeEntry& shape) {
  for (std::vector<AgentSlot>& agents = shape.agents; !agents.empty(); agents.pop_back()) {
    const auto parts = static_cast<std::uint32_t>(spread_ ? agents.size() : 1);
    const std::uint32_t part = (demand_.due(shape) + parts - 1) / parts;
    Offer offer = cut_offer(agents.back(), shape, std::min(part, demand_.offer_copies_max()));
    if (!is_offerable(offer)) continue;
    if (spread_) agents.pop_back();
    return offer;
  }
  return std::nullopt;
}

Rank Allocator::DemandSearch::rank_for(const ShapeEntry& shape, AgentSlot agent,
                                       const Resources& free) {
  const PolicyTask task{shape.shape->resources, shape.shape->cards};
  return state_.rank_of(agent, free, &task);
}

// Ranks the agent and adds it to the heap. `granted` is true if the agent has just received a
// grant. Among agents with equal ranks, packing prefers the agent with the latest grant, and
// spreading puts that agent last.
void Allocator::DemandSearch::add_ranked(RankedAgents& ranked, const ShapeEntry& shape,
                                         AgentSlot agent, bool granted) {
  const Resources& free = state_.agents[agent].free;
  ++ranked.ties;
  ranked.push({rank_for(shape, agent, free), granted && !spread_ ? -ranked.ties : ranked.ties,
               agent, free});
}

// Returns an offer on the best-ranked agent in the heap, or no value if the heap has no usable
// agent. The offer gets further copies only as long as that agent would keep the best rank.
std::optional<Allocator::DemandSearch::Offer> Allocator::DemandSearch::first_ranked(
    RankedAgents& ranked, const ShapeEntry& shape) {
  const auto current = [&](const RankedAgents::Entry& entry) {
    return entry.free == state_.agents[entry.agent].free && is_offerable(on(entry.agent, shape));
  };
  if (ranked.first(current) == nullptr) return std::nullopt;
  RankedAgents::Entry best = ranked.pop();
  Offer most = on(best.agent, shape);
  if (const RankedAgents::Entry* const second = ranked.first(current)) {
    for (std::uint32_t copies = 1; copies < most.copies; ++copies) {
      Offer fewer = cut_offer(best.agent, shape, copies);
      const Rank then = rank_for(shape, best.agent, best.free - fewer.resources);
      if (then <= second->rank || !is_offerable(fewer)) continue;
      most = std::move(fewer);
    }
  }
  // The agent stays in the heap, because another client may get the agent before this offer is
  // granted.
  ranked.push(std::move(best));
  return most;
}

std::optional<Allocator::DemandSearch::Offer> Allocator::DemandSearch::best_ranked(
    ShapeEntry& shape) {
  shape.agents.clear();
  const std::vector<AgentSlot>& granted = state_.notes.granted;
  const auto [place, fresh] = state_.notes.ranked.try_emplace({client_, shape.shape->name});
  RankedAgents& ranked = place->second;
  if (!fresh) {
    for (; ranked.grants_seen < granted.size(); ++ranked.grants_seen) {
      const AgentSlot agent = granted[ranked.grants_seen];
      if (has_room(agent, shape)) add_ranked(ranked, shape, agent, true);
    }
    if (auto offer = first_ranked(ranked, shape)) return offer;
  }
  // Search all agents. This is also done when the heap has run empty, because only a full search
  // shows why the shape is stuck.
  ranked.grants_seen = granted.size();
  std::vector<AgentSlot> agents;
  search_agents(shape, [&](AgentSlot agent) {
    agents.push_back(agent);
    return false;
  });
  // Entries are large, so avoid reallocations. The first grant adds one more entry.
  ranked.reserve(agents.size() + 1);
  for (std::size_t i = 0; i < agents.size(); ++i) {
    if (i + kRankedPrefetch < agents.size()) {
      prefetch_lines(&state_.agents[agents[i + kRankedPrefetch]], sizeof(AgentEntry));
      state_.exclusions.prefetch_facts(agents[i + kRankedPrefetch]);
    }
    if (may_be_offerable(agents[i], shape)) add_ranked(ranked, shape, agents[i], false);
  }
  return first_ranked(ranked, shape);
}

std::optional<Allocator::DemandSearch::Offer> Allocator::DemandSearch::next(ShapeEntry& shape) {
  held_back_ = false;
  std::optional<Offer> found;
  if (state_.policy.decisions().rank_agent) found = best_ranked(shape);
  // This condition also becomes true if the policy has just failed in best_ranked().
  if (!state_.policy.decisions().rank_agent) {
    found = next_listed(shape);
    if (!found) found = find_agents(shape);
    if (!found) found = next_listed(shape);
  }
  if (!found) shape.stuck = held_back_ ? ShapeEntry::Stuck::HeldBack : ShapeEntry::Stuck::NoRoom;
  return found;
}

bool Allocator::DemandSearch::has_room_within_limits(const ShapeEntry& shape) {
  with_turns_ = with_filters_ = false;
  bool fits = false;
  search(shape, [&](const Offer&) { return fits = true; });
  with_turns_ = with_filters_ = true;
  return fits;
}

bool Allocator::DemandSearch::fits_somewhere() {
  with_turns_ = false;
  bool fits = false;
  for (const ShapeEntry& shape : demand_.shapes()) {
    if (fits || shape.wanted() == 0 || shape.stuck == ShapeEntry::Stuck::NoRoom) continue;
    search(shape, [&](const Offer&) { return fits = true; });
  }
  with_turns_ = true;
  return fits;
}

}  // namespace meseta
