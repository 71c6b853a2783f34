// Subscription describes the roles in which a framework wants offers, and the conditions for these
// offers.
#pragma once

#include <memory>
#include <optional>
#include <span>

#include "engine/base/id.hpp"
#include "engine/base/text.hpp"
#include "engine/constraints/constraint_filter.hpp"
#include "engine/resources/capabilities.hpp"
#include "engine/resources/priority.hpp"
#include "engine/resources/smallest_offer.hpp"

namespace meseta {

// The argument of Allocator::add_framework() and update_framework(). The data that the spans refer
// to must stay valid only during the call.
struct Subscription {
  FrameworkId framework;
  // The framework's name, which breaks ties in the order of clients. It need not be unique. If the
  // name changes later, ties are still broken by the first name.
  Text name;
  std::span<const Text> roles;  // The roles in which the framework subscribes, without duplicates.
  // The roles in `roles` for which the framework wants no offers.
  std::span<const Text> suppressed;
  // If false, the framework is in the same state as after deactivate_framework().
  bool active = true;
  Capabilities capabilities;
  // The framework's own minimum offer sizes, by role. They must pass validate_smallest_offers().
  std::span<const SmallestOffer> smallest_offers;
  // The framework's offer constraints, or null if it has none. If an update passes the same
  // pointer, the constraints count as unchanged.
  std::shared_ptr<ConstraintFilter> constraints;
  std::optional<Priority> priority = {};
  Text principal = {};
  Text space = {};  // The namespace that the framework runs. Empty if it runs none.
};

}  // namespace meseta
