// Rule is an ACL in a form that can be checked quickly. An ACL has two sides, its principals and
// its objects. Each side has the type SOME, ANY or NONE, and is evaluated as follows:
//
//     check of one value    SOME               ANY    NONE
//       matches             if it is listed    yes    yes
//       allows              if it is listed    yes    no
//
//     check of all values   SOME               ANY    NONE
//       matches             no                 yes    yes
//       allows              no                 yes    no
//
// An ACL decides a request if both of its sides match. It permits the request if both sides also
// allow it. So a matching ACL permits the request unless one of its sides is NONE.
#pragma once

#include <optional>
#include <vector>

#include "engine/authorizer/acls.hpp"
#include "engine/base/ref.hpp"
#include "engine/base/text.hpp"

namespace meseta {

// The principals or the objects of one ACL, sorted for binary search.
class Names {
 public:
  Names(const Entity& entity, ObjectKind kind);

  [[nodiscard]] bool match(const std::optional<Text>& asked) const {
    return type_ != Entity::Type::Some || (asked && contains(*asked));
  }

  // Returns true if this side permits the request. The result is meaningful only if match() has
  // returned true.
  [[nodiscard]] bool allow() const { return type_ != Entity::Type::None; }

  [[nodiscard]] bool match_all() const { return type_ != Entity::Type::Some; }

 private:
  [[nodiscard]] bool contains(const Text& name) const;

  Entity::Type type_;
  std::vector<Text> names_;  // The listed values, sorted.
  // The roles that were listed with the suffix `/%`, without that suffix. All roles below these
  // roles match.
  std::vector<Text> above_;
};

struct Rule {
  Names principals;
  Names objects;
};

using Rules = std::vector<Ref<Rule>>;

}  // namespace meseta
