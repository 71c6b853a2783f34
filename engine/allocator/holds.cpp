// Fills, grants and drops holds. See holds.hpp.
#include <iterator>
#include <utility>

#include "engine/allocator/state.hpp"

namespace meseta {

bool Allocator::State::still_wanted(AgentSlot agent, const Hold& hold) {
  if (!hold.shape) return true;
  if (seen >= hold.until || clients[hold.client].suppressed) return false;
  if (!agents[agent].total.contains(hold.wanted)) return false;
  if (teams.exceeds(hold.client, hold.wanted)) return false;
  if (!exclusions.none() && exclusions.excluded(agent).test(hold.client)) return false;
  const ShapeEntry* const entry = demands.of(hold.client).find(hold.shape->name, 0);
  return entry != nullptr && entry->shape == hold.shape && entry->offered <= entry->count;
}

bool Allocator::State::within_limits(const Hold& hold) const {
  const Quantities own = hold.wanted.ordinary();
  bool within = true;
  quotas.for_each_over(clients[hold.client].role, [&](const Text& role, const Quota& quota) {
    const Limits left = quota.limits.without(quotas.consumed(role) - holds.wanted.of(role));
    within = within && left.cap(own) == own;
  });
  return within;
}

void Allocator::State::end_hold(const Hold& hold) {
  holds.collected -= hold.collected.ordinary();
  if (!hold.shape) return;
  --holds.count;
  holds.wanted.subtract(clients[hold.client].role, hold.wanted.ordinary());
  quotas.discharge(clients[hold.client].quota, hold.wanted.ordinary());
  teams.discharge(hold.client, hold.wanted);
}

// Cancels a hold and frees the resources that it has set aside. The caller must remove the hold
// from `holds.by_agent`.
void Allocator::State::drop_hold(AgentSlot agent, const Hold& hold) {
  end_hold(hold);
  agents[agent].take_back(hold.collected);
  refresh_idle(agent);
  free_again(agent, seen);
  if (!hold.shape) return;
  ++stats.holds_dropped;
  demands.of(hold.client).settle({hold.shape->name, 1});
  refresh_client(hold.client);
  if (demands.hungry.test(hold.client)) wake(hold.client);
}

void Allocator::State::drop_holds_on(AgentSlot agent) {
  const auto held = holds.by_agent.extract(agent);
  if (held.empty()) return;
  for (const Hold& hold : held.mapped()) drop_hold(agent, hold);
}

void Allocator::State::drop_holds_of(ClientSlot client) {
  for (auto at = holds.by_agent.begin(); at != holds.by_agent.end();) {
    for (const Hold& hold : at->second) {
      if (hold.client == client) drop_hold(at->first, hold);
    }
    std::erase_if(at->second, [&](const Hold& hold) { return hold.client == client; });
    at = at->second.empty() ? holds.by_agent.erase(at) : std::next(at);
  }
}

void Allocator::State::empty_holds(AgentSlot agent) {
  const auto held = holds.by_agent.find(agent);
  if (held == holds.by_agent.end()) return;
  for (Hold& hold : held->second) {
    holds.collected -= hold.collected.ordinary();
    agents[agent].take_back(std::exchange(hold.collected, {}));
  }
}

void Allocator::State::fill_holds(AgentSlot agent, std::vector<Hold>& held) {
  Resources& free = agents[agent].free;
  for (Hold& hold : held) {
    Resources taken = hold.wanted - hold.collected;
    Resources absent = taken;
    absent.subtract_saturating(free);
    taken -= absent;
    if (taken.empty()) continue;
    free -= taken;
    hold.collected += taken;
    holds.collected += taken.ordinary();
    refresh_idle(agent);
  }
}

void Allocator::State::serve_holds(std::vector<Grant>& grants) {
  for (auto at = holds.by_agent.begin(); at != holds.by_agent.end();) {
    const AgentSlot agent = at->first;
    std::vector<Hold>& held = at->second;
    // Go through the holds from the newest to the oldest. If a demand has too many holds, the
    // newest are dropped, because they have collected the least.
    for (auto hold = held.end(); hold != held.begin();) {
      if (still_wanted(agent, *--hold)) continue;
      drop_hold(agent, *hold);
      hold = held.erase(hold);
    }
    fill_holds(agent, held);
    for (auto hold = held.begin(); hold != held.end();) {
      if (!hold->shape || hold->collected != hold->wanted || !within_limits(*hold)) {
        ++hold;
        continue;
      }
      end_hold(*hold);
      grant(hold->client, agent, std::move(hold->collected), grants);
      grants.back().shape = hold->shape->name;
      grants.back().copies = 1;
      grants.back().priority = hold->priority;
      ++stats.grants;
      ++stats.holds_granted;
      hold = held.erase(hold);
    }
    at = held.empty() ? holds.by_agent.erase(at) : std::next(at);
  }
}

}  // namespace meseta
