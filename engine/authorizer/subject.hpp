// Subject is the caller of an action, and Object is what the action applies to.
#pragma once

#include <optional>
#include <vector>

#include "engine/base/text.hpp"
#include "engine/resources/reservation.hpp"

namespace meseta {

// The caller whose request is authorized. An unauthenticated subject has neither a principal nor
// claims. If a subject has a principal, its claims are ignored. See claims.hpp for subjects that
// have only claims.
struct Subject {
  std::optional<Text> principal;
  std::vector<Label> claims;
};

// The target of an action. An Object without a `value` stands for all objects or for an unknown
// object, and matches only ACLs of the type ANY or NONE.
struct Object {
  // A role, user, principal or path, depending on the action's ObjectKind.
  std::optional<Text> value;
  Text container;  // For an action on a container, the id of the outermost container.
};

}  // namespace meseta
