// Resource is one entry of Resources: a name, a value and its properties.
//
// When entries are added to Resources, entries that differ only in their value are merged. For this
// they must have the same name, kind, reservations, disk, revocable flag and provider. Indivisible
// entries (see Disk) are never merged. A shared volume is not consumed by a task. Instead, `uses`
// counts its users.
#pragma once

#include <compare>
#include <cstdint>
#include <string_view>

#include "engine/base/ref.hpp"
#include "engine/base/result.hpp"
#include "engine/base/text.hpp"
#include "engine/resources/cards.hpp"
#include "engine/resources/disk.hpp"
#include "engine/resources/quantity.hpp"
#include "engine/resources/ranges.hpp"
#include "engine/resources/reservation.hpp"
#include "engine/resources/resource_name.hpp"
#include "engine/resources/role.hpp"
#include "engine/resources/string_set.hpp"

namespace meseta {

enum class ValueKind : std::uint8_t { Scalar = 0, Ranges = 1, Set = 2 };

struct Resource {
  ResourceName name;
  ValueKind kind = ValueKind::Scalar;
  bool revocable = false;  // True if the resource can be taken back from a running task.
  bool shared = false;  // True for a persistent volume that several tasks can use at the same time.
  // How many times a shared volume occurs in the collection. Always 1 for other resources.
  std::uint32_t uses = 1;
  // The value is in one of these three fields: `scalar`, `ranges` or `set`. `kind` says in which.
  Quantity scalar;
  Ranges ranges;
  StringSet set;
  // For `gpus`, the cards that make up the amount. Either empty, or its total equals `scalar`.
  Cards cards;
  // The stack of reservations. Null if the resource is unreserved.
  Ref<ReservationStack> reservations;
  // The disk's source and volume. Null for plain space on the root disk, and for resources other
  // than `disk`.
  Ref<Disk> disk;
  // The id of the resource provider. Empty if the agent itself provides the resource.
  Text provider;

  static Resource of(ResourceName name, Quantity scalar);
  static Resource of(ResourceName name, Ranges ranges);
  static Resource of(ResourceName name, StringSet set);
  static Resource of(Cards cards);  // Returns a `gpus` resource that consists of these cards.

  [[nodiscard]] bool empty() const;
  // Returns the amount of a scalar, the count of the numbers in ranges, or the count of the items
  // in a set.
  [[nodiscard]] Quantity quantity() const;

  [[nodiscard]] bool reserved() const { return static_cast<bool>(reservations); }
  // Returns the role for which the resource is reserved, or `*` if it is unreserved.
  [[nodiscard]] std::string_view role() const {
    return reservations ? reservations->back().role.view() : kEverybody;
  }
  [[nodiscard]] bool allocatable_to(std::string_view role) const {
    return !reservations || this->role() == role || is_ancestor(this->role(), role);
  }
  // Returns true for an unreserved, non-revocable scalar. Only such resources are charged to quotas
  // when they are offered, and count as headroom.
  [[nodiscard]] bool ordinary() const {
    return kind == ValueKind::Scalar && !reserved() && !revocable;
  }
  [[nodiscard]] bool persistent_volume() const { return disk && disk->persistent(); }
  [[nodiscard]] bool divisible() const { return !shared && (!disk || disk->divisible()); }

  // Compares two entries by all their properties except the value. Entries that compare equal are
  // merged in Resources if they are divisible.
  [[nodiscard]] std::strong_ordering compare_identity(const Resource& other) const;

  friend bool operator==(const Resource&, const Resource&) = default;
  friend std::strong_ordering operator<=>(const Resource& a, const Resource& b);

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("name", self.name);
    v("kind", self.kind);
    v("revocable", self.revocable);
    v("shared", self.shared);
    v("uses", self.uses);
    v("scalar", self.scalar);
    v("ranges", self.ranges);
    v("set", self.set);
    v("cards", self.cards);
    v("reservations", self.reservations);
    v("disk", self.disk);
    v("provider", self.provider);
  }
};

// Returns an error if the resource is invalid. Examples are a known name with the wrong kind of
// value, cards whose total differs from `gpus`, an invalid reservation or disk, a volume that is
// not reserved, and a shared resource that is not a volume.
[[nodiscard]] Result<void> validate(const Resource& resource);

// Returns an error for a fractional amount of GPUs. Mesos has the same rule, because it does not
// track cards.
[[nodiscard]] Result<void> validate_whole_gpus(const Resource& resource);

}  // namespace meseta
