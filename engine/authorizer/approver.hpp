// Approver is a prepared authorization check for one subject and one action.
//
// Use it for repeated checks, such as one for each task of a framework or for each line of a page.
// It keeps the ACLs that match the subject, up to the first ACL that matches every object. A check
// takes time proportional to the number of these ACLs, and allocates no memory.
//
// An Approver uses the ACLs that were set when it was created. Compare Authorizer::version() to
// find out whether the ACLs have changed since then.
#pragma once

#include <utility>
#include <vector>

#include "engine/authorizer/claims.hpp"
#include "engine/authorizer/policy_question.hpp"
#include "engine/authorizer/rule.hpp"
#include "engine/authorizer/subject.hpp"
#include "engine/base/ref.hpp"
#include "engine/base/text.hpp"

namespace meseta {

class Approver {
 public:
  Approver() = default;  // Creates an approver that permits nothing.

  [[nodiscard]] bool permits(const Object& object) const;

  // Returns true if the action is permitted for every object in `values`. For an empty list,
  // returns the result that applies when no ACL matches.
  [[nodiscard]] bool permits_all(const std::vector<Text>& values) const;

  // Returns true if both approvers use the same ACL objects and ask the authorization policy the
  // same question, so that they always decide alike. Approvers for which it returns false may still
  // decide alike.
  [[nodiscard]] bool same_as(const Approver& other) const;

 private:
  friend class Authorizer;

  explicit Approver(ClaimScope scope) : scope_(std::move(scope)) {}
  Approver(const Rules& rules, const Subject& subject, bool permissive);

  [[nodiscard]] bool acls_permit(const Object& object) const;

  ClaimScope scope_;  // The containers that the subject's claims permit, regardless of the rules.
  bool permissive_ = false;
  Rules rules_;  // The action's rules whose principals match the subject.
  // The question for the authorization policy, or null if there is no policy.
  Ref<PolicyQuestion> question_;
};

}  // namespace meseta
