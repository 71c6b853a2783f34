// AuthorizationPolicy is the interface through which a module adds its own authorization.
//
// A request is permitted only if both the ACLs and the policy permit it. If there are no ACLs, the
// policy alone decides. The policy is not asked about requests from executors, which are authorized
// by their claims (see claims.hpp).
//
// An answer must depend only on the request, because answers are cached and a simulation must be
// repeatable. The master blocks until the policy has answered.
#pragma once

#include <optional>
#include <string_view>

#include "engine/base/result.hpp"

namespace meseta {

struct AccessRequest {
  // The caller's principal, or nullopt if the caller has none.
  std::optional<std::string_view> principal;
  std::string_view action;  // The action, given as the name of its ACL list, such as `run_tasks`.
  // The role, user, principal or path to which the action applies, as in the action's ACLs. nullopt
  // asks whether the action is permitted on all objects.
  std::optional<std::string_view> object;
};

class AuthorizationPolicy {
 public:
  AuthorizationPolicy() = default;
  AuthorizationPolicy(const AuthorizationPolicy&) = delete;
  AuthorizationPolicy& operator=(const AuthorizationPolicy&) = delete;
  virtual ~AuthorizationPolicy() = default;

  // Returns whether the request is permitted. An error result means that the policy itself has
  // failed, and the request is then denied.
  [[nodiscard]] virtual Result<bool> permits(const AccessRequest& request) const = 0;
};

}  // namespace meseta
