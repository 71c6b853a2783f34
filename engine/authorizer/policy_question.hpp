// PolicyQuestion binds an AuthorizationPolicy to one principal and one action, so that it can be
// asked about many objects.
#pragma once

#include <memory>
#include <optional>

#include "engine/authorizer/action.hpp"
#include "engine/authorizer/authorization_policy.hpp"
#include "engine/base/text.hpp"

namespace meseta {

struct PolicyQuestion {
  std::shared_ptr<const AuthorizationPolicy> policy;
  std::optional<Text> principal;
  Action action = Action::RegisterFrameworks;

  // Returns whether the policy permits the action on `object`. Returns true if there is no policy,
  // and false if the policy fails.
  [[nodiscard]] bool permits(const std::optional<Text>& object) const {
    if (!policy) return true;
    AccessRequest request{.action = name_of(action)};
    if (principal) request.principal = principal->view();
    if (object) request.object = object->view();
    return policy->permits(request).value_or(false);
  }

  friend bool operator==(const PolicyQuestion&, const PolicyQuestion&) = default;
};

}  // namespace meseta
