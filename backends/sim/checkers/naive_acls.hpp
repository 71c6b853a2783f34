// naively_permits() evaluates ACLs in the simplest way, from the first rule to the last, as
// docs/reference/authorization.md describes.
//
// The real implementation in engine/authorizer computes the same answers from precomputed tables.
#pragma once

#include <optional>

#include "engine/authorizer/acls.hpp"

namespace meseta {

// Returns true if the ACLs permit the action. An empty `principal` stands for a client that is not
// authenticated, and an empty `object` stands for any object.
[[nodiscard]] bool naively_permits(const Acls& acls, const std::optional<Text>& principal,
                                   Action action, const std::optional<Text>& object);

}  // namespace meseta
