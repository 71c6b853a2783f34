// validate_acls() checks access control lists before they are used. It rejects:
//
//  1. ACLs that exceed the limits.
//  2. Principals or objects with an unknown type, with the type SOME but no values, or with the
//     type ANY or NONE and also values. Such an ACL is probably a mistake.
//  3. Empty values.
//  4. Objects of the type SOME for an action that has no individual objects (ObjectKind::Whole).
//  5. Invalid roles, with or without `/%`, and paths that are not endpoints with authorization.
//
// An error message begins with the name of the field: `acls.run_tasks[2].users.values[0]: ...`.
#pragma once

#include <string_view>

#include "engine/authorizer/acls.hpp"
#include "engine/authorizer/limits.hpp"
#include "engine/base/result.hpp"

namespace meseta {

[[nodiscard]] Result<void> validate_acls(const Acls& acls, const AclLimits& limits = {});

// Returns true if `path` is one of the endpoints whose access is controlled by the `get_endpoints`
// ACLs.
[[nodiscard]] bool is_endpoint(std::string_view path);

}  // namespace meseta
