// DominantShare is the largest share that a client has of any resource, as an exact fraction.
//
// The term comes from dominant resource fairness (Ghodsi et al., NSDI 2011): a client with 2 of 9
// cpus and 8 of 18 GB has the dominant share 8/18. The share is divided by the client's weight. To
// compare a/(A*w) with b/(B*v) exactly, the products a*B*v and b*A*w are compared. These fit into
// 128 bits: 52 bits for an amount, 52 for a total and 20 for a weight.
#pragma once

#include <array>
#include <compare>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include "engine/allocator/options.hpp"
#include "engine/base/int128.hpp"
#include "engine/resources/quantities.hpp"

namespace meseta {

// Another header declares a signed type that is also named Wide. This inline namespace lets a
// source file include both headers.
inline namespace share_names {
using Wide [[deprecated("use Uint128")]] = Uint128;
}  // namespace share_names

constexpr Uint128 product(std::int64_t a, std::int64_t b) {
  return Uint128{static_cast<std::uint64_t>(a)} * static_cast<std::uint64_t>(b);
}

struct DominantShare {
  std::int64_t part = 0;
  std::int64_t whole = 1;
  std::int64_t weight_milli = kWeightMilliDefault;

  friend std::weak_ordering operator<=>(const DominantShare& a, const DominantShare& b) {
    if (a.whole == b.whole && a.weight_milli == b.weight_milli) return a.part <=> b.part;
    return scaled(a, b) <=> scaled(b, a);
  }

 private:
  static Uint128 scaled(const DominantShare& a, const DominantShare& b) {
    return product(b.whole, b.weight_milli) * static_cast<std::uint64_t>(a.part);
  }
};

// The cluster's total resources, from which the shares of clients are computed.
class ShareTotals {
 public:
  explicit ShareTotals(std::vector<ResourceName> excluded) : excluded_(std::move(excluded)) {}

  void set(const Quantities& totals);
  // Returns the totals without the resources that are excluded from shares.
  [[nodiscard]] Quantities counted() const;

  // Returns the resource from which `share` results, for a client that holds `held`. Returns no
  // value if that resource is not in KnownName.
  [[nodiscard]] std::optional<KnownName> name_of(const DominantShare& share,
                                                 const Quantities& held) const {
    for (std::size_t i = 0; i < known_count_; ++i) {
      const auto [name, whole] = known_[i];
      if (whole == share.whole && held.get(name).milli == share.part) return name;
    }
    return std::nullopt;
  }

  // Returns the dominant share of a client that holds `held` and has the default weight.
  [[nodiscard]] DominantShare dominant(const Quantities& held) const {
    DominantShare most;
    if (known_count_ > 0) most = {held.get(known_[0].name).milli, known_[0].whole};
    const auto compare = [&](std::int64_t part, std::int64_t whole) {
      if (product(part, most.whole) > product(most.part, whole)) most = {part, whole};
    };
    for (std::size_t i = 1; i < known_count_; ++i) {
      compare(held.get(known_[i].name).milli, known_[i].whole);
    }
    for (const Quantities::Amount& total : others_) {
      compare(held.get(total.name).milli, total.quantity.milli);
    }
    return most;
  }

 private:
  std::vector<ResourceName> excluded_;
  // The total of one resource in KnownName. `known_` and `others_` list the totals that are
  // positive and not excluded, in the order of their names.
  struct Known {
    KnownName name = KnownName::Cpus;
    std::int64_t whole = 0;
  };
  std::array<Known, kKnownNames> known_;
  std::size_t known_count_ = 0;
  std::vector<Quantities::Amount> others_;
};

}  // namespace meseta
