// OfferConstraints is the set of conditions on the agents that a framework is offered in each role.
//
//     role:        eng           one entry for each role; other roles have no constraints
//     groups:      (A and B)     an agent can be offered if one group of the role holds for it
//               or (C)
//     constraint:  rack text_matches 'a[0-9]+'       a selector and a predicate
//
// The result of a predicate depends on the kind of value that the selector finds on the agent:
//
//                          absent    text              scalar, ranges, set
//     exists               false     true              true
//     not_exists           true      false             false
//     text_equals          false     equal             true
//     text_not_equals      true      not equal         true
//     text_matches         false     matches whole     true
//     text_not_matches     true      does not match    true
//
// If an agent has several attributes with the same name, the first is used. A constraint on text is
// always true for a value of another type, so that changing an attribute to a number does not stop
// offers.
//
// A role without groups and a group without constraints are both invalid. Such a role would exclude
// all agents and such a group would exclude none, which is probably a mistake.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "engine/base/result.hpp"
#include "engine/base/text.hpp"

namespace meseta {

struct AttributeSelector {
  // What the selector reads. Hostname, Region and Zone are pseudo-attributes: they are not in the
  // agent's list of attributes, and their values are always text.
  enum class Kind : std::uint8_t { Unset, AttributeName, Hostname, Region, Zone };

  // Unset also represents kinds that Meseta does not know. Validation rejects it.
  Kind kind = Kind::Unset;
  Text attribute_name;

  friend bool operator==(const AttributeSelector&, const AttributeSelector&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("kind", self.kind);
    v("attribute_name", self.attribute_name);
  }
};

struct AttributePredicate {
  enum class Kind : std::uint8_t {
    Unset,  // Also represents kinds that Meseta does not know. Validation rejects it.
    Exists,
    NotExists,
    TextEquals,
    TextNotEquals,
    TextMatches,
    TextNotMatches,
  };

  Kind kind = Kind::Unset;
  Text text;  // The text to compare the attribute with, or the regex to match it against.

  friend bool operator==(const AttributePredicate&, const AttributePredicate&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("kind", self.kind);
    v("text", self.text);
  }
};

struct AttributeConstraint {
  AttributeSelector selector;
  AttributePredicate predicate;

  friend bool operator==(const AttributeConstraint&, const AttributeConstraint&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("selector", self.selector);
    v("predicate", self.predicate);
  }
};

struct ConstraintGroup {
  std::vector<AttributeConstraint> constraints;

  friend bool operator==(const ConstraintGroup&, const ConstraintGroup&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("constraints", self.constraints);
  }
};

struct RoleConstraints {
  Text role;
  std::vector<ConstraintGroup> groups;

  friend bool operator==(const RoleConstraints&, const RoleConstraints&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("role", self.role);
    v("groups", self.groups);
  }
};

struct OfferConstraints {
  // One entry for each role that has constraints. Any order is valid, but codecs should sort the
  // entries.
  std::vector<RoleConstraints> roles;

  [[nodiscard]] bool empty() const { return roles.empty(); }

  friend bool operator==(const OfferConstraints&, const OfferConstraints&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("roles", self.roles);
  }
};

// The position of a constraint within a role's constraints: the index of its group, and its index
// in that group.
struct ConstraintPlace {
  std::size_t group = 0;
  std::size_t constraint = 0;

  friend bool operator==(const ConstraintPlace&, const ConstraintPlace&) = default;
};

// Returns the path of a field for use in error messages, such as
// `offer_constraints.role_constraints["eng"]`. The overload with `place` appends a suffix such as
// `.groups[0].constraints[2]`.
[[nodiscard]] std::string field_name(const Text& role);
[[nodiscard]] std::string field_name(const Text& role, ConstraintPlace place);

// Returns the name of the API field for this kind of predicate, such as `text_matches`.
[[nodiscard]] std::string_view field_name(AttributePredicate::Kind kind);

// Formats a constraint as text, such as `rack text_matches 'a[0-9]+'` or `HOSTNAME exists`.
[[nodiscard]] std::string to_string(const AttributeConstraint& constraint);

}  // namespace meseta
