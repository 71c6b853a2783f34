// naively_permits is what ACLs permit, evaluated from the first rule to the last, as in
// docs/reference/authorization.md.
//
// engine/authorizer gives the same answers from prepared tables.
#pragma once

#include <optional>

#include "engine/authorizer/acls.hpp"

namespace meseta {

// No principal: a client that is not authenticated. No object: any object.
[[nodiscard]] bool naively_permits(const Acls& acls, const std::optional<Text>& principal,
                                   Action action, const std::optional<Text>& object);

}  // namespace meseta
