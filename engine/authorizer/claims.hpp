// ClaimScope is the set of containers that a subject may use if it has claims but no principal.
//
// An executor has the claim `cid`, which is the id of its container, and may use the containers
// nested in that container. A resource provider has the claim `cid_prefix`, and may use the
// containers whose ids begin with that prefix. All other actions are denied. ACLs do not apply to
// these subjects.
#pragma once

#include <cstdint>

#include "engine/authorizer/action.hpp"
#include "engine/authorizer/subject.hpp"
#include "engine/base/text.hpp"

namespace meseta {

class ClaimScope {
 public:
  ClaimScope() = default;  // Creates an empty scope, which contains no container.

  // Creates the scope that the subject's claims give it for `action`. If a claim occurs several
  // times, the first occurrence with a value is used. An empty value gives an empty scope.
  ClaimScope(const Subject& subject, Action action);

  [[nodiscard]] bool contains(const Object& object) const;

  friend bool operator==(const ClaimScope&, const ClaimScope&) = default;

 private:
  enum class Kind : std::uint8_t { Nothing, Container, Prefix };

  Kind kind_ = Kind::Nothing;
  Text claimed_;
};

// Returns true if the subject has claims but no principal, so that it is authorized by its claims
// and not by ACLs.
[[nodiscard]] inline bool has_claims_only(const Subject& subject) {
  return !subject.principal && !subject.claims.empty();
}

}  // namespace meseta
