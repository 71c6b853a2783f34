#include "engine/authorizer/authorizer.hpp"

#include <cstddef>
#include <utility>

#include "engine/authorizer/claims.hpp"
#include "engine/authorizer/validation.hpp"
#include "engine/base/try.hpp"

namespace meseta {

Result<void> Authorizer::set(const Acls& acls) {
  TRY(validate_acls(acls, limits_));
  std::array<Rules, kActions> rules;
  for (const Acl& acl : acls.list) {
    rules[static_cast<std::size_t>(acl.action)].push_back(
        make_ref(Rule{Names(acl.principals, ObjectKind::Principal),
                      Names(acl.objects, object_kind(acl.action))}));
  }
  rules_ = std::move(rules);
  permissive_ = acls.permissive;
  ++version_;
  return {};
}

bool Authorizer::permits(const Subject& subject, Action action, const Object& object) const {
  if (has_claims_only(subject)) return ClaimScope(subject, action).contains(object);
  return acls_permit(subject, action, object) &&
         PolicyQuestion{policy_, subject.principal, action}.permits(object.value);
}

bool Authorizer::grants(const Subject& subject, Action action, const Object& object) const {
  Approver strict = approver(subject, action);
  strict.permissive_ = false;
  return strict.permits(object);
}

bool Authorizer::acls_permit(const Subject& subject, Action action, const Object& object) const {
  for (const Ref<Rule>& rule : rules_[static_cast<std::size_t>(action)]) {
    if (rule->principals.match(subject.principal) && rule->objects.match(object.value)) {
      return rule->principals.allow() && rule->objects.allow();
    }
  }
  return permissive_;
}

Approver Authorizer::approver(const Subject& subject, Action action) const {
  if (has_claims_only(subject)) return Approver(ClaimScope(subject, action));
  Approver approver(rules_[static_cast<std::size_t>(action)], subject, permissive_);
  if (policy_) approver.question_ = make_ref(PolicyQuestion{policy_, subject.principal, action});
  return approver;
}

}  // namespace meseta
