// Grant is one result of an allocation run. The allocator's other small types are here, too.
#pragma once

#include <cstdint>

#include "engine/base/id.hpp"
#include "engine/base/text.hpp"
#include "engine/resources/priority.hpp"
#include "engine/resources/quantity.hpp"
#include "engine/resources/resources.hpp"

namespace meseta {

// The free resources of one agent, or a part of them, for one client.
struct Grant {
  FrameworkId framework;
  AgentId agent;
  Text role;
  Resources resources;
  Text shape;                       // On demand: the name of a shape,
  std::uint32_t copies = 0;         // and how many copies of it the resources are.
  Priority priority = kNoPriority;  // The shape's own. In held room: the one it was held for.

  friend bool operator==(const Grant&, const Grant&) = default;
};

// The resources must stay in memory during the call.
struct DeclinedOffer {
  AgentId agent;
  const Resources* resources = nullptr;
};

// What has become of an offer on demand.
struct SettledCopies {
  Text shape;
  std::uint32_t offered = 0;
  std::uint32_t launched = 0;  // At most `offered`.
};

// The resources that a framework uses on one agent, in all its roles and without its offers.
struct AgentUse {
  FrameworkId framework;
  Resources resources;
};

// A framework that is asked to release its resources on an agent with planned maintenance.
struct InverseGrant {
  FrameworkId framework;
  AgentId agent;

  friend bool operator==(const InverseGrant&, const InverseGrant&) = default;
};

struct AllocatorShare {  // The exact fraction part / whole.
  Quantity part;
  Quantity whole;  // More than 0.
};

struct AllocatorStats {
  std::uint64_t runs = 0;
  std::uint64_t visits = 0;  // Agents examined in runs.
  std::uint64_t grants = 0;
  std::uint64_t filters = 0;        // The present number of filters.
  std::uint64_t holds_granted = 0;  // These grants are the first of their run.
  std::uint64_t holds_dropped = 0;
};

}  // namespace meseta
