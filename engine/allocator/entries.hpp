// AgentEntry is the allocator's record of an agent. Those of clients and frameworks are here, too.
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
  Resources free;     // The part of the total that is neither offered nor in use.
  Resources missing;  // Resources in use that a smaller new total no longer has.
  bool active = true;
  bool full = false;  // True if it has reached a limit of the owner, and is therefore not offered.
  // A part of the total is reserved or revocable, so offers depend on the client.
  bool mixed = false;
  bool sharing = false;  // It has or had shared volumes, which stay free while they are in use.
  Quantities pooled;     // Its part of State::pool.

  [[nodiscard]] bool can_be_offered() const { return active && !full; }

  // Resources are offered or in use from now on. They need not be free.
  void give(const Resources& resources);
  // Resources are given back. They are first subtracted from `missing`.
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
  Quantities offered;  // Scalars without shared volumes. Its other resources are in use.
  RoleSlot quota = kNoSlot;
  bool subscribed = false;
  bool suppressed = false;
  Capabilities capabilities;
  std::optional<std::vector<Quantities>> smallest_offers;  // Absent: the operator's setting.
  bool had_demand = false;                                 // When its framework was last active.
};

struct FrameworkEntry {
  using Clients = boost::container::small_vector<ClientSlot, 2>;

  FrameworkId id;
  Text name;
  bool active = false;
  Clients clients;  // One for each role it has had.
  std::optional<Priority> priority = {};
  Text principal = {};  // The framework's principal. Empty if it has none.
  Text space = {};      // The namespace that the framework runs. Empty if it runs none.
};

// A client with resources on an agent.
struct Holder {
  ClientSlot client = kNoSlot;
  AgentSlot agent = kNoSlot;
};

// A client with a demand that wants an agent. Only clients before it can take the agent.
struct Rival {
  ClientSlot client = kNoSlot;
  bool owed = false;  // Its copies help to satisfy a guarantee.
};

// The amounts of offers, as the order of clients and as quotas count them.
struct OfferSums {
  Quantities scalars;
  Quantities ordinary;  // Only of the offers in which they differ from the scalars.
  Quantities special;   // The scalars of these offers.
};

// The free resources of an agent that clients with this role and these capabilities can use.
struct RoleOffer {
  std::uint32_t role = kNoSlot;
  Capabilities capabilities;
  Resources resources;
};

}  // namespace meseta
