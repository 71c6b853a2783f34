// Subscription is the set of terms on which a framework wants offers.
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

// An argument of Allocator. The data behind the spans is needed only during the call.
struct Subscription {
  FrameworkId framework;
  Text name;                         // Breaks ties. Need not be unique. Later changes are ignored.
  std::span<const Text> roles;       // Without duplicates.
  std::span<const Text> suppressed;  // The part of `roles` without offers.
  bool active = true;                // If false, it begins as after deactivate_framework().
  Capabilities capabilities;
  std::span<const SmallestOffer> smallest_offers;  // validate_smallest_offers() must accept them.
  // Null if there are none. An equal pointer means that they are unchanged.
  std::shared_ptr<ConstraintFilter> constraints;
  std::optional<Priority> priority = {};
  Text principal = {};
  Text space = {};  // The namespace that the framework runs. Empty if it runs none.
};

}  // namespace meseta
