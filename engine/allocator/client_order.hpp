// ClientOrder is the interface of the policies that decide which client gets the next grant.
//
// A client is a framework in a role, and roles form a tree. The owner reports the clients, their
// resources and the totals. The order returns the first of the clients that the owner asks about.
// The policies:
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
  std::vector<ResourceName> excluded_names;  // Resources that do not count for shares.
  std::uint64_t seed = 0;                    // The seed of random choices.
  PolicyInForce* ranks = nullptr;  // If set, `drf` orders by its ranks instead of by shares.
};

class ClientOrder {
 public:
  ClientOrder() = default;
  ClientOrder(const ClientOrder&) = delete;
  ClientOrder& operator=(const ClientOrder&) = delete;
  virtual ~ClientOrder() = default;

  // A new client is neither active nor blocked.
  virtual void add(ClientSlot client, const Text& role, const Text& name,
                   FrameworkId framework) = 0;
  virtual void remove(ClientSlot client) = 0;  // CHECKs that it holds nothing.
  // The name that a policy sees from now on. Ties still go by the first name.
  virtual void rename(ClientSlot /*client*/, const Text& /*name*/) {}
  virtual void set_active(ClientSlot client, bool active) = 0;

  // A blocked client can get no more resources, as the owner has found. It need not be active.
  // It must hold no shared volume during the call: SharedVolumes::set_blocked() sees to that.
  virtual void set_blocked(ClientSlot client, bool blocked) = 0;
  [[nodiscard]] virtual bool blocked(ClientSlot client) const = 0;
  // Whether blocking an active client could change the order. O(1).
  [[nodiscard]] virtual bool contested() const = 0;

  // Resources of a client. Only grant() changes the time of its latest grant.
  virtual void grant(ClientSlot client, const Quantities& scalars) = 0;
  virtual void charge(ClientSlot client, const Quantities& scalars) = 0;
  virtual void discharge(ClientSlot client, const Quantities& scalars) = 0;
  // A shared volume, by a number that the owner assigns. It counts for each client that holds it,
  // and once for each role above them. A client can hold it once.
  virtual void charge_shared(ClientSlot client, std::uint32_t volume,
                             const Quantities& scalars) = 0;
  virtual void discharge_shared(ClientSlot client, std::uint32_t volume,
                                const Quantities& scalars) = 0;
  [[nodiscard]] virtual const Quantities& held(ClientSlot client) const = 0;

  virtual void set_totals(const Quantities& totals) = 0;
  virtual void set_weight(const Text& role, std::int64_t weight_milli) = 0;
  [[nodiscard]] virtual DominantShare dominant(const Quantities& held) = 0;

  // A number for the role of the client.
  [[nodiscard]] virtual std::uint32_t role_of(ClientSlot client) const = 0;

  // Call begin_run() before each run, and refresh() before each grant in it.
  virtual void begin_run() = 0;
  virtual void refresh() = 0;

  // Whether the order is random, so that it cannot be predicted.
  [[nodiscard]] virtual bool by_lot() const { return false; }

  // Valid after refresh(). All clients in `eligible` must be active. Returns kNoSlot if it is
  // empty.
  [[nodiscard]] virtual ClientSlot first_of(const Bits& eligible) = 0;

  // Calls `take(client)` for the clients in `eligible`, in order, until it returns true. Returns
  // this client. `take` must change neither the order nor `eligible`.
  template <class Take>
  ClientSlot first_where(const Bits& eligible, Take&& take) {
    return first_taken(eligible, Taker(take));
  }

 private:
  virtual ClientSlot first_taken(const Bits& eligible, Taker take) = 0;
};

// Creates the order for a policy name. Refuses unknown names.
[[nodiscard]] Result<std::unique_ptr<ClientOrder>> make_client_order(std::string_view policy,
                                                                     ClientOrderOptions options);

}  // namespace meseta
