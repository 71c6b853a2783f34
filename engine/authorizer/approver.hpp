// Approver is a prepared authorization check for one subject and one action.
//
// It is for repeated checks, such as for each task of a framework or each line of a page. It has
// the ACLs that match the subject, up to the first that matches every object. A check takes time in
// proportion to their number, and no memory.
//
// It uses the ACLs from the time of its creation. Compare Authorizer::version() to find out whether
// these have changed.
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
  Approver() = default;  // Permits nothing.

  [[nodiscard]] bool permits(const Object& object) const;

  // Whether all of the values are permitted. If there are none, the result is that without a
  // matching ACL.
  [[nodiscard]] bool permits_all(const std::vector<Text>& values) const;

  // Whether the very same ACLs decide for both, and a policy is asked the same. Other approvers may
  // permit the same nevertheless.
  [[nodiscard]] bool same_as(const Approver& other) const;

 private:
  friend class Authorizer;

  explicit Approver(ClaimScope scope) : scope_(std::move(scope)) {}
  Approver(const Rules& rules, const Subject& subject, bool permissive);

  [[nodiscard]] bool acls_permit(const Object& object) const;

  ClaimScope scope_;  // Permits some objects independent of the rules.
  bool permissive_ = false;
  Rules rules_;                   // The rules whose principals match.
  Ref<PolicyQuestion> question_;  // Null without a policy.
};

}  // namespace meseta
