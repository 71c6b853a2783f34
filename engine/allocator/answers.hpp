// Grant is one result of an allocation run. This file also has the other small types in the
// allocator's interface.
#pragma once

#include <cstdint>

#include "engine/base/id.hpp"
#include "engine/base/text.hpp"
#include "engine/resources/priority.hpp"
#include "engine/resources/quantity.hpp"
#include "engine/resources/resources.hpp"

namespace meseta {

// The allocator's decision to offer some or all free resources of one agent to a framework in one
// role.
struct Grant {
  FrameworkId framework;
  AgentId agent;
  Text role;
  Resources resources;
  // The name of the shape for which the grant was made. Empty if the framework has no demand.
  Text shape;
  std::uint32_t copies = 0;  // The number of copies of that shape that `resources` contains.
  // The priority that the shape specifies. If preemption held the resources for the shape, this is
  // the effective priority that the shape had when the hold began.
  Priority priority = kNoPriority;

  friend bool operator==(const Grant&, const Grant&) = default;
};

// One offer that a framework declines. `resources` must stay valid during the call of
// Allocator::decline().
struct DeclinedOffer {
  AgentId agent;
  const Resources* resources = nullptr;
};

// The outcome of an offer on demand: how many copies of the shape were offered, and how many were
// launched.
struct SettledCopies {
  Text shape;
  std::uint32_t offered = 0;
  std::uint32_t launched = 0;  // At most `offered`.
};

// The resources that a framework uses on one agent, summed over all its roles. Offered resources
// are not included.
struct AgentUse {
  FrameworkId framework;
  Resources resources;
};

// The allocator's decision to ask a framework to release its resources on an agent with planned
// maintenance.
struct InverseGrant {
  FrameworkId framework;
  AgentId agent;

  friend bool operator==(const InverseGrant&, const InverseGrant&) = default;
};

struct AllocatorShare {  // A share of a resource, as the exact fraction part / whole.
  Quantity part;
  Quantity whole;  // Always greater than 0.
};

struct AllocatorStats {
  std::uint64_t runs = 0;
  std::uint64_t visits = 0;  // The number of agents examined, summed over all runs.
  std::uint64_t grants = 0;
  std::uint64_t filters = 0;  // The number of filters that exist at present.
  // The number of grants of resources that preemption had held. A run makes these grants before all
  // others.
  std::uint64_t holds_granted = 0;
  std::uint64_t holds_dropped = 0;
};

}  // namespace meseta
