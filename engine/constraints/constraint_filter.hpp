// ConstraintFilter is the compiled form of offer constraints. It decides which agents a framework
// is not offered in a role.
//
//     OfferConstraints --compile--> ConstraintFilter --excludes(role, facts)--> yes or no
//                         |
//                         +-- or a refusal that names the field
//
//  1. A refused compilation has no effect. The framework keeps its previous filter.
//  2. The result of excludes() depends only on constraints and facts. The cache (answers.hpp) saves
//     time and never changes it.
//  3. Equal regexes are compiled once. A text is matched once with each regex, while the result is
//     in the cache.
//  4. For an agent of a known class, excludes() reads its attributes once for each selector of the
//     role, and makes one lookup. For a role without constraints it makes one lookup.
//
// A caller that needs the result for each grant should store it, and call excludes() again only
// when the filter or the facts of the agent have changed. Filters of different frameworks are
// independent.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <vector>

#include "engine/base/lookup.hpp"
#include "engine/base/result.hpp"
#include "engine/base/text.hpp"
#include "engine/constraints/agent_facts.hpp"
#include "engine/constraints/answers.hpp"
#include "engine/constraints/limits.hpp"
#include "engine/constraints/offer_constraints.hpp"
#include "engine/constraints/text_matchers.hpp"

namespace meseta {

class ConstraintFilter {
 public:
  ConstraintFilter() : answers_(0) {}  // Without constraints. Excludes no agent.

  [[nodiscard]] static Result<ConstraintFilter> compile(const OfferConstraints& constraints,
                                                        TextMatchers& matchers,
                                                        const ConstraintLimits& limits = {});

  [[nodiscard]] bool constrains(const Text& role) const { return roles_by_name_.contains(role); }
  // Whether the role has constraints on hostnames.
  [[nodiscard]] bool asks_hostname(const Text& role) const;
  [[nodiscard]] bool excludes(const Text& role, const AgentFacts& agent);

  // The first failing constraint of each group, in order. Empty if the agent is not excluded. This
  // is for explanations: it is slower and does not use the cache.
  [[nodiscard]] std::vector<ConstraintPlace> why(const Text& role, const AgentFacts& agent) const;

  // The estimated size of the cache.
  [[nodiscard]] std::size_t remembered_bytes() const { return answers_.bytes(); }

 private:
  friend class ConstraintCompiler;

  struct Constraint {
    AttributePredicate::Kind kind = AttributePredicate::Kind::Unset;
    std::uint32_t selector = 0;  // An index into Role::selectors.
    std::uint32_t regex = 0;     // An index into regexes_, if the kind has a regex.
    Text text;
  };
  using Group = std::vector<Constraint>;
  // A group that excludes hostnames, in a form whose cost does not grow with their number.
  struct HostGroup {
    Lookup<Text, bool> avoided;  // The hostnames that the group excludes.
    Group others;
  };
  struct Role {
    std::vector<AttributeSelector> selectors;  // Without duplicates.
    std::vector<Group> groups;
    // excludes() uses these three, which have each of `groups` once.
    Lookup<Text, bool> named;  // The hostnames of the groups that only ask for one hostname.
    std::vector<HostGroup> avoiding;
    std::vector<std::uint32_t> plain;  // Indices into `groups`.
  };

  static void find_all(const Role& role, const AgentFacts& agent,
                       std::vector<FoundAttribute>& found);
  template <class Matches>
  static bool holds(const Constraint& constraint, const FoundAttribute& found, Matches matches);
  template <class Matches>
  static std::size_t first_failing(const Group& group, const std::vector<FoundAttribute>& found,
                                   Matches matches);  // The size of the group if none fails.
  bool matches_remembered(std::uint32_t regex, const Text& text);

  Lookup<Text, std::uint32_t> roles_by_name_;
  std::vector<Role> roles_;
  std::vector<std::unique_ptr<TextMatcher>> regexes_;
  Answers answers_;
  Answers::AgentClass asked_;  // Kept to reuse its memory.
};

}  // namespace meseta
