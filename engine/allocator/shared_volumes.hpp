// SharedVolumes is the table of shared volumes and the clients that hold them.
//
// A shared volume counts as free even while it is offered or in use. The table counts how many
// offers and tasks of each client hold the volume. A volume counts once in the share of a client,
// and once in the share of each role above that client. See ClientOrder::charge_shared().
//
// Volumes without holders are not stored.
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "engine/allocator/client_order.hpp"
#include "engine/allocator/filters.hpp"
#include "engine/base/lookup.hpp"
#include "engine/base/slots.hpp"
#include "engine/resources/quantities.hpp"
#include "engine/resources/resources.hpp"

namespace meseta {

class SharedVolumes {
 public:
  enum class Part : std::uint8_t { Offered, Used };

  // The table charges each volume to its holders in `order`, so that the volume counts for their
  // shares.
  explicit SharedVolumes(ClientOrder& order) : order_(order) {}

  // add() records that the client holds the shared volumes in `resources`, and take() that it has
  // given them back. Other resources are ignored. take() CHECKs that the client holds the volumes.
  void add(ClientSlot client, AgentSlot agent, const Resources& resources, Part part);
  void take(ClientSlot client, AgentSlot agent, const Resources& resources, Part part);

  [[nodiscard]] bool any(AgentSlot agent) const {
    return agent < by_agent_.size() && !by_agent_[agent].empty();
  }
  // Returns the number of offers and tasks, of any client, that hold the volume.
  [[nodiscard]] std::uint64_t uses(AgentSlot agent, const Resource& volume) const;
  // Returns `resources` without the shared volumes that some client currently holds.
  [[nodiscard]] Resources without_held(AgentSlot agent, const Resources& resources) const;

  // Returns the total size of the shared volumes that are offered to these clients or used by them,
  // depending on `part`. Each volume counts once.
  [[nodiscard]] Quantities sum(std::span<const ClientSlot> clients, Part part) const;
  // Returns the total size of the shared volumes that these clients use or are offered. Each volume
  // counts once.
  [[nodiscard]] Quantities sum(std::span<const ClientSlot> clients) const;

  // Calls ClientOrder::set_blocked(), and keeps the charges for the client's shared volumes
  // correct.
  void set_blocked(ClientSlot client, bool blocked);

 private:
  using Number = std::uint32_t;

  struct Volume {
    Resource resource;  // The volume, with its use count set to 1.
    Quantities scalars;
    std::uint64_t uses = 0;
  };
  struct Hold {
    Number volume = kNoSlot;
    std::uint32_t offered = 0;
    std::uint32_t used = 0;

    std::uint32_t& of(Part part) { return part == Part::Offered ? offered : used; }
    [[nodiscard]] bool empty() const { return offered == 0 && used == 0; }
  };

  static std::uint64_t key(ClientSlot client, Number volume) {
    return (std::uint64_t{client} << 32U) | volume;
  }
  [[nodiscard]] Number find(AgentSlot agent, const Resource& resource) const;
  Number find_or_add(AgentSlot agent, const Resource& resource);
  void forget(AgentSlot agent, Number volume);
  void drop_hold(ClientSlot client, Number volume);
  template <class Counts>
  [[nodiscard]] Quantities sum_where(std::span<const ClientSlot> clients, Counts&& counts) const;

  ClientOrder& order_;
  Slots<Volume> volumes_;
  // The held volumes of each agent, sorted by Resource::compare_identity().
  std::vector<std::vector<Number>> by_agent_;
  // The volumes that each client holds, in no particular order.
  std::vector<std::vector<Hold>> by_client_;
  // Maps key(client, volume) to the index of that volume in `by_client_[client]`.
  Lookup<std::uint64_t, std::uint32_t> places_;
};

}  // namespace meseta
