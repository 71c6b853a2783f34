// SmallestOffer is the minimum size of the offers that a framework wants in one role.
//
// It replaces the minimum that the operator has set. An offer is large enough if it contains at
// least one of the alternatives. If there are no alternatives, every offer that is not empty is
// large enough.
#pragma once

#include <cstddef>
#include <span>
#include <vector>

#include "engine/base/result.hpp"
#include "engine/base/text.hpp"
#include "engine/resources/quantities.hpp"

namespace meseta {

struct SmallestOffer {
  static constexpr std::size_t kAlternativesMax = 16;

  Text role;
  std::vector<Quantities> alternatives;

  friend bool operator==(const SmallestOffer&, const SmallestOffer&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("role", self.role);
    v("alternatives", self.alternatives);
  }
};

// Returns an error for a role that is not in `roles` or is listed twice, for more than
// kAlternativesMax alternatives, and for an empty alternative. An error message begins with the
// path of the invalid field, as in `offer_filters["eng"].min_allocatable_resources[2]: …`.
[[nodiscard]] Result<void> validate_smallest_offers(std::span<const SmallestOffer> offers,
                                                    std::span<const Text> roles);

}  // namespace meseta
