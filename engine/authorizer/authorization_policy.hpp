// AuthorizationPolicy is the interface of authorizers that a module adds.
//
// A request is permitted if both the ACLs and the policy permit it. Without ACLs the policy decides
// alone. It is not asked about executors, whose claims decide (claims.hpp).
//
// Answers are kept, and a simulation must be repeatable. So an answer must depend only on the
// request. The master waits for it.
#pragma once

#include <optional>
#include <string_view>

#include "engine/base/result.hpp"

namespace meseta {

struct AccessRequest {
  std::optional<std::string_view> principal;  // None: the client has none.
  std::string_view action;                    // The name of its list of ACLs, such as `run_tasks`.
  // A role, user, principal or path, as in the ACLs of the action. None: any object.
  std::optional<std::string_view> object;
};

class AuthorizationPolicy {
 public:
  AuthorizationPolicy() = default;
  AuthorizationPolicy(const AuthorizationPolicy&) = delete;
  AuthorizationPolicy& operator=(const AuthorizationPolicy&) = delete;
  virtual ~AuthorizationPolicy() = default;

  // A refusal is a failure of the policy. It denies the request.
  [[nodiscard]] virtual Result<bool> permits(const AccessRequest& request) const = 0;
};

}  // namespace meseta
