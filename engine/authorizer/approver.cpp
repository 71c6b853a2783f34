#include "engine/authorizer/approver.hpp"

#include <algorithm>

namespace meseta {

Approver::Approver(const Rules& rules, const Subject& subject, bool permissive)
    : permissive_(permissive) {
  for (const Ref<Rule>& rule : rules) {
    if (!rule->principals.match(subject.principal)) continue;
    rules_.push_back(rule);
    if (rule->objects.match_all()) break;
  }
  rules_.shrink_to_fit();
}

bool Approver::permits(const Object& object) const {
  return acls_permit(object) && (!question_ || question_->permits(object.value));
}

bool Approver::acls_permit(const Object& object) const {
  for (const Ref<Rule>& rule : rules_) {
    if (rule->objects.match(object.value)) {
      return rule->principals.allow() && rule->objects.allow();
    }
  }
  return permissive_ || scope_.contains(object);
}

bool Approver::permits_all(const std::vector<Text>& values) const {
  if (values.empty()) return permissive_ && (!question_ || question_->permits(std::nullopt));
  return std::all_of(values.begin(), values.end(), [this](const Text& value) {
    return permits({value, {}});
  });
}

bool Approver::same_as(const Approver& other) const {
  return permissive_ == other.permissive_ && scope_ == other.scope_ &&
         question_ == other.question_ &&
         std::equal(rules_.begin(), rules_.end(), other.rules_.begin(), other.rules_.end(),
                    [](const Ref<Rule>& a, const Ref<Rule>& b) { return &*a == &*b; });
}

}  // namespace meseta
