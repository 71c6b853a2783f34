// State is declared in state.hpp. Here are the functions that each offer and each task calls.
#pragma once

#include "engine/allocator/state.hpp"
#include "engine/base/check.hpp"

namespace meseta {

inline void AllocatorBooks::State::see(Time now) {
  CHECK(seen <= now);
  seen = now;
  if (now >= turns.end() || filters.next_end().value_or(kTimeMax) < now) expire(now);
}

inline AgentSlot AllocatorBooks::State::agent_slot(AgentId agent) const {
  const AgentSlot* const slot = agent_slots.find(agent);
  CHECK(slot != nullptr);
  return *slot;
}

inline std::uint32_t AllocatorBooks::State::framework_slot(FrameworkId framework) const {
  const std::uint32_t* const slot = framework_slots.find(framework);
  CHECK(slot != nullptr);
  return *slot;
}

inline std::optional<ClientSlot> AllocatorBooks::State::find_client(const Framework& framework,
                                                                    const Text& role) const {
  for (const ClientSlot client : framework.clients) {
    if (clients[client].role == role) return client;
  }
  return std::nullopt;
}

inline ClientSlot AllocatorBooks::State::client_slot(FrameworkId framework,
                                                     const Text& role) const {
  const std::optional<ClientSlot> client = find_client(frameworks[framework_slot(framework)], role);
  CHECK(client.has_value());
  return *client;
}

// The resources without shared volumes. The results of this and the next function are valid until
// the next call.
inline const Resources& AllocatorBooks::State::unshared(AgentSlot slot,
                                                        const Resources& resources) {
  if (!agents[slot].sharing) return resources;
  return notes.unshared_part = resources.non_shared();
}

// The part of an offer that is a reason to make it. A shared volume in use is added to offers, but
// is no reason for one. Otherwise it would be offered again and again.
inline const Resources& AllocatorBooks::State::counting(AgentSlot slot, const Resources& offer) {
  if (!agents[slot].sharing) return offer;
  return notes.counting_part = volumes.without_held(slot, offer);
}

// If all free resources are too little for an offer, then so is the part for any role.
inline void AllocatorBooks::State::refresh_idle(AgentSlot slot) {
  const Agent& agent = agents[slot];
  const bool enough =
      agent.free.contains(cpus_enough) ||
      (!agent.free.empty() && large_enough_for_somebody(counting(slot, agent.free)));
  candidates.set_idle(slot, agent.active && enough);
  demands.touch(slot);
  if (quotas.any()) pool_again(slot);
}

}  // namespace meseta
