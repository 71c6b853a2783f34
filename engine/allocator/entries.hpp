// AgentEntry is the allocator's record of an agent. This file also has the records of clients and
// frameworks.
#pragma once

#include <boost/container/small_vector.hpp>
#include <cstdint>
#include <optional>
#include <vector>

#include "engine/allocator/filters.hpp"
#include "engine/allocator/quotas.hpp"
#include "engine/allocator/taker.hpp"
#include "engine/base/check.hpp"
#include "engine/base/id.hpp"
#include "engine/base/slots.hpp"
#include "engine/base/text.hpp"
#include "engine/resources/capabilities.hpp"
#include "engine/resources/quantities.hpp"
#include "engine/resources/resources.hpp"

namespace meseta {

struct AgentEntry {
  Resources total;
  Resources free;  // The part of the total that is neither offered nor in use.
  // The resources that are still offered or in use, but are missing from `total` because the
  // agent's total has shrunk.
  Resources missing;
  bool active = true;
  // True if the agent is not offered because it has reached a limit that the master enforces. See
  // Allocator::set_agent_full().
  bool full = false;
  // True if `total` has reserved, revocable or shared resources, so that different clients can be
  // offered different parts of the agent.
  bool mixed = false;
  // True if the agent has or had shared volumes. A shared volume counts as free even while it is in
  // use.
  bool sharing = false;
  Quantities pooled;  // The amounts that this agent contributes to State::pool.

  [[nodiscard]] bool can_be_offered() const { return active && !full; }

  // Records that `resources` are offered or in use. Any part of them that is not free is added to
  // `missing`.
  void give(const Resources& resources);
  // Records that `resources` were given back. They first reduce `missing`, and the rest becomes
  // free.
  void take_back(const Resources& resources) {
    if (!missing.empty()) {
      take_back_missing(resources);
    } else if (free.empty()) {
      free = resources;
    } else {
      free += resources;
    }
    CHECK(total.contains(free));
  }
  void take_back_missing(const Resources& resources);
};

struct ClientEntry {
  std::uint32_t framework = kNoSlot;
  Text role;
  // The scalars that are offered to the client, without shared volumes. Everything else that the
  // client holds is in use.
  Quantities offered;
  RoleSlot quota = kNoSlot;
  bool subscribed = false;
  bool suppressed = false;
  Capabilities capabilities;
  // The client's own minimum offer sizes. If absent, AllocatorOptions::smallest_offers applies.
  std::optional<std::vector<Quantities>> smallest_offers;
  bool had_demand = false;  // True if the client had a demand when its framework was last active.
};

struct FrameworkEntry {
  using Clients = boost::container::small_vector<ClientSlot, 2>;

  FrameworkId id;
  Text name;
  bool active = false;
  Clients clients;  // The framework's clients, one for each role that it has or has had.
  std::optional<Priority> priority = {};
  Text principal = {};  // The framework's principal. Empty if it has none.
  Text space = {};      // The namespace that the framework runs. Empty if it runs none.
};

// A pair of a client and an agent on which that client holds resources.
struct Holder {
  ClientSlot client = kNoSlot;
  AgentSlot agent = kNoSlot;
};

// A client with a demand that has chosen an agent. Another client gets that agent only if it comes
// before this client in the order.
struct Rival {
  ClientSlot client = kNoSlot;
  bool owed = false;  // True if the offer to this client would help to satisfy a quota guarantee.
};

// The summed resources of offers that are given back. The client order counts all scalars, but
// quotas count only the unreserved, non-revocable scalars.
struct OfferSums {
  Quantities scalars;
  // The unreserved, non-revocable scalars of the offers that also have reserved or revocable
  // scalars.
  Quantities ordinary;
  Quantities special;  // All scalars of the offers that have reserved or revocable scalars.
};

// The free resources of an agent that clients with this role and these capabilities can use.
struct RoleOffer {
  std::uint32_t role = kNoSlot;
  Capabilities capabilities;
  Resources resources;
};

}  // namespace meseta
