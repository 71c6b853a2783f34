// ClaimScope is the set of containers that a subject with claims but without a principal may use.
//
// An executor has the claim `cid`, the id of its container, and may use the containers nested in
// it. A resource provider has the claim `cid_prefix`, and may use the containers whose ids begin
// with it. All other actions are refused. ACLs have no effect.
#pragma once

#include <cstdint>

#include "engine/authorizer/action.hpp"
#include "engine/authorizer/subject.hpp"
#include "engine/base/text.hpp"

namespace meseta {

class ClaimScope {
 public:
  ClaimScope() = default;  // Contains nothing.

  // If a claim occurs several times, the first one with a value counts. An empty value has no
  // effect.
  ClaimScope(const Subject& subject, Action action);

  [[nodiscard]] bool contains(const Object& object) const;

  friend bool operator==(const ClaimScope&, const ClaimScope&) = default;

 private:
  enum class Kind : std::uint8_t { Nothing, Container, Prefix };

  Kind kind_ = Kind::Nothing;
  Text claimed_;
};

// Whether the claims of the subject decide.
[[nodiscard]] inline bool has_claims_only(const Subject& subject) {
  return !subject.principal && !subject.claims.empty();
}

}  // namespace meseta
