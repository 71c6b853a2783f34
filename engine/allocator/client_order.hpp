// ClientOrder is the interface of the policies that decide which client gets the next grant.
//
// A client is a framework in one role, and roles form a tree. The allocator reports the clients,
// their resources and the cluster's totals to the order. It then passes a set of clients and asks
// which of them comes first. There are two implementations:
//
//     drf     fair_order.hpp      by dominant shares
//     random  random_order.hpp    at random, by weight; for comparison with drf
#pragma once

#include <cstdint>
#include <memory>
#include <string_view>
#include <vector>

#include "engine/allocator/bits.hpp"
#include "engine/allocator/options.hpp"
#include "engine/allocator/share.hpp"
#include "engine/allocator/taker.hpp"
#include "engine/base/id.hpp"
#include "engine/base/result.hpp"
#include "engine/base/text.hpp"
#include "engine/resources/quantities.hpp"
#include "engine/resources/resource_name.hpp"

namespace meseta {

class PolicyInForce;

struct ClientOrderOptions {
  std::vector<RoleWeight> weights;
  // The resources that are ignored when shares are computed.
  std::vector<ResourceName> excluded_names;
  std::uint64_t seed = 0;  // The seed for the random choices of the `random` order.
  // If this is a module's policy that ranks clients, the `drf` order sorts by those ranks instead
  // of by shares.
  PolicyInForce* ranks = nullptr;
};

class ClientOrder {
 public:
  ClientOrder() = default;
  ClientOrder(const ClientOrder&) = delete;
  ClientOrder& operator=(const ClientOrder&) = delete;
  virtual ~ClientOrder() = default;

  // Adds a client. A new client is neither active nor blocked.
  virtual void add(ClientSlot client, const Text& role, const Text& name,
                   FrameworkId framework) = 0;
  // Removes a client. CHECKs that the client holds no resources.
  virtual void remove(ClientSlot client) = 0;
  // Changes the framework name that a module's policy sees for this client. Ties between clients
  // are still broken by the name that was passed to add().
  virtual void rename(ClientSlot /*client*/, const Text& /*name*/) {}
  virtual void set_active(ClientSlot client, bool active) = 0;

  // Marks a client as blocked, which means that the allocator cannot offer it any more resources.
  // The client need not be active. It must hold no shared volume during the call, which
  // SharedVolumes::set_blocked() ensures.
  virtual void set_blocked(ClientSlot client, bool blocked) = 0;
  [[nodiscard]] virtual bool blocked(ClientSlot client) const = 0;
  // Returns true if marking an active client as blocked could change the order. Takes constant
  // time.
  [[nodiscard]] virtual bool contested() const = 0;

  // grant() and charge() add to the resources that a client holds, and discharge() subtracts from
  // them. Only grant() also counts as the client's latest grant, which breaks ties between equal
  // shares.
  virtual void grant(ClientSlot client, const Quantities& scalars) = 0;
  virtual void charge(ClientSlot client, const Quantities& scalars) = 0;
  virtual void discharge(ClientSlot client, const Quantities& scalars) = 0;
  // These functions add a shared volume to a client's resources, or remove it. The caller
  // identifies the volume by a number of its choice. The volume counts for each client that holds
  // it, but only once for each role above these clients. A volume must not be charged to the same
  // client twice.
  virtual void charge_shared(ClientSlot client, std::uint32_t volume,
                             const Quantities& scalars) = 0;
  virtual void discharge_shared(ClientSlot client, std::uint32_t volume,
                                const Quantities& scalars) = 0;
  [[nodiscard]] virtual const Quantities& held(ClientSlot client) const = 0;

  virtual void set_totals(const Quantities& totals) = 0;
  virtual void set_weight(const Text& role, std::int64_t weight_milli) = 0;
  [[nodiscard]] virtual DominantShare dominant(const Quantities& held) = 0;

  // Returns a number that identifies the client's role. All clients in a role have the same number.
  [[nodiscard]] virtual std::uint32_t role_of(ClientSlot client) const = 0;

  // Call begin_run() before each allocation run, and refresh() before each grant of the run.
  virtual void begin_run() = 0;
  virtual void refresh() = 0;

  // Returns true if the order is random and therefore cannot be predicted.
  [[nodiscard]] virtual bool by_lot() const { return false; }

  // Returns the client in `eligible` that comes first, or kNoSlot if `eligible` is empty. refresh()
  // must have been called, and all clients in `eligible` must be active.
  [[nodiscard]] virtual ClientSlot first_of(const Bits& eligible) = 0;

  // Calls `take(client)` for the clients in `eligible`, in order, until a call returns true.
  // Returns the client of that call, or kNoSlot if no call returns true. `take` must change neither
  // the order nor `eligible`.
  template <class Take>
  ClientSlot first_where(const Bits& eligible, Take&& take) {
    return first_taken(eligible, Taker(take));
  }

 private:
  virtual ClientSlot first_taken(const Bits& eligible, Taker take) = 0;
};

// Creates the client order named by `policy`, which is `drf` or `random`. Returns an error for any
// other name.
[[nodiscard]] Result<std::unique_ptr<ClientOrder>> make_client_order(std::string_view policy,
                                                                     ClientOrderOptions options);

}  // namespace meseta
