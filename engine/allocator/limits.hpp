// Limits holds an upper limit for each resource.
//
// A resource that is not listed has no limit. This differs from a limit of 0, which is stored
// explicitly.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <vector>

#include "engine/resources/quantities.hpp"
#include "engine/resources/resources.hpp"

namespace meseta {

class Limits {
 public:
  // The value that stands for "no limit". It is greater than any valid amount.
  static constexpr Quantity kUnlimited{INT64_MAX};

  Limits() { known_.fill(kUnlimited); }
  Limits(std::initializer_list<Quantities::Amount> amounts) : Limits() {
    for (const Quantities::Amount& amount : amounts) set(amount.name, amount.quantity);
  }

  [[nodiscard]] Quantity get(const ResourceName& name) const;
  void set(const ResourceName& name, Quantity quantity);

  [[nodiscard]] bool empty() const { return *this == Limits{}; }

  // Lowers each limit to the corresponding limit in `other`, if that limit is lower.
  void lower(const Limits& other);

  // Returns these limits, each reduced by the amount in `taken`, but not below 0.
  [[nodiscard]] Limits without(const Quantities& taken) const;

  // Returns `wanted` with each amount reduced to at most its limit.
  [[nodiscard]] Quantities cap(const Quantities& wanted) const;

  // Returns `offer` with its unreserved, non-revocable scalars reduced to the limits (see
  // Resource::ordinary()). All other resources of the offer are returned unchanged.
  [[nodiscard]] Resources cut(const Resources& offer) const;

  // Calls `visit(const ResourceName&, Quantity)` for each limit: first for the resources in
  // KnownName, in the order of that enum, and then for other resources, sorted by name.
  template <class Visit>
  void for_each(Visit&& visit) const {
    for (std::size_t i = 0; i < kKnownNames; ++i) {
      if (known_[i] != kUnlimited) visit(ResourceName(static_cast<KnownName>(i)), known_[i]);
    }
    for (const Quantities::Amount& amount : others_) visit(amount.name, amount.quantity);
  }

  friend bool operator==(const Limits&, const Limits&) = default;

 private:
  std::array<Quantity, kKnownNames> known_{};
  // The limits of resources that are not in KnownName, sorted by name.
  std::vector<Quantities::Amount> others_;
};

}  // namespace meseta
