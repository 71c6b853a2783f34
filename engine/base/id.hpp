// EpochId is the type of the ids that masters assign to agents, frameworks and offers.
//
// An id is a pair (epoch, number). The epoch is the registry's election counter, and the number
// counts the ids within that epoch. So two masters of a cluster never assign the same id. No leader
// has epoch 0, so an id with epoch 0 is invalid. The ids of agents and frameworks also include
// their cluster's id, so that they differ from the ids in other clusters. to_string() returns the
// form that clients see, which starts with 8 hex digits for the cluster and 8 for the epoch:
//
//     c0ffee01694b7a10-S12   c0ffee01694b7a10-0007   00000000694b7a10-O3
//     cluster epoch
//
// This file also has the engine's other ids. Each kind of id has its own type.
#pragma once

#include <compare>
#include <cstdint>
#include <string>

#include "engine/base/text.hpp"

namespace meseta {

// The id of a cluster, chosen at random when the cluster is created. The value 0 means unknown. It
// occurs in simulations, and in ids from releases that had no cluster ids.
struct ClusterId {
  std::uint32_t value = 0;

  [[nodiscard]] constexpr bool valid() const { return value != 0; }
  friend constexpr auto operator<=>(ClusterId, ClusterId) = default;
};

// The id of an agent, a framework or an offer. Comparisons ignore `cluster`, because ids that an
// earlier release has stored or sent have no cluster. Where ids from other clusters can arrive,
// also check same_cluster().
template <class Tag>
struct EpochId {
  std::uint32_t epoch = 0;
  std::uint32_t number = 0;
  ClusterId cluster;

  [[nodiscard]] constexpr bool valid() const { return epoch != 0; }
  [[nodiscard]] constexpr std::uint64_t word() const {
    return (std::uint64_t{epoch} << 32U) | number;
  }
  static constexpr EpochId from_word(std::uint64_t word) {
    return {static_cast<std::uint32_t>(word >> 32U), static_cast<std::uint32_t>(word), {}};
  }
  // Returns true unless both ids name a cluster and the two clusters differ.
  [[nodiscard]] constexpr bool same_cluster(EpochId other) const {
    return cluster == other.cluster || !cluster.valid() || !other.cluster.valid();
  }
  friend constexpr bool operator==(EpochId a, EpochId b) { return a.word() == b.word(); }
  friend constexpr std::strong_ordering operator<=>(EpochId a, EpochId b) {
    return a.word() <=> b.word();
  }
};

using AgentId = EpochId<struct AgentTag>;
using FrameworkId = EpochId<struct FrameworkTag>;
using OfferId = EpochId<struct OfferTag>;

// Identifies a node, which is a process that runs one component (master, agent or driver) and is an
// endpoint of the transport.
struct NodeId {
  std::uint32_t value = UINT32_MAX;

  [[nodiscard]] constexpr bool valid() const { return value != UINT32_MAX; }
  friend constexpr auto operator<=>(NodeId, NodeId) = default;
};

// Identifies one connection between two nodes. Each new connection gets a higher id, and ids are
// never reused within a run. The value 0 is invalid.
struct SessionId {
  std::uint32_t value = 0;

  [[nodiscard]] constexpr bool valid() const { return value != 0; }
  friend constexpr auto operator<=>(SessionId, SessionId) = default;
};

// The election counter, which increases with each new leader. No leader has the epoch 0.
struct Epoch {
  std::uint32_t value = 0;

  friend constexpr auto operator<=>(Epoch, Epoch) = default;
};

// The highest epoch that a leader can have. Higher epochs are reserved for FrameworkIds that
// represent ids which frameworks chose themselves.
inline constexpr Epoch kEpochMax{0xefffffff};

// Identifies a task by its framework and by the name that the framework chose for it. Names are
// compared byte by byte.
struct TaskId {
  FrameworkId framework;
  Text name;

  friend bool operator==(const TaskId&, const TaskId&) = default;
  friend std::strong_ordering operator<=>(const TaskId& a, const TaskId& b) {
    if (a.framework == b.framework) return a.name <=> b.name;
    return a.framework <=> b.framework;
  }
};

// The UUID of a status update. Real daemons generate it randomly, and the simulator derives it from
// its seed through Choices.
struct Uuid {
  std::uint64_t high = 0;
  std::uint64_t low = 0;

  [[nodiscard]] constexpr bool valid() const { return (high | low) != 0; }
  friend constexpr auto operator<=>(const Uuid&, const Uuid&) = default;
};

// Returns the cluster id as 8 hex digits.
std::string to_string(ClusterId id);
// These functions return an id in the form that clients see, such as `c0ffee01694b7a10-S12`.
std::string to_string(AgentId id);
std::string to_string(FrameworkId id);
std::string to_string(OfferId id);

}  // namespace meseta
