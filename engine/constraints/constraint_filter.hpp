// ConstraintFilter is the compiled form of offer constraints. It decides which agents a framework
// is not offered in a role.
//
//     OfferConstraints --compile--> ConstraintFilter --excludes(role, facts)--> yes or no
//                         |
//                         +-- or a refusal that names the field
//
//  1. A compilation that fails has no effect. The framework keeps its previous filter.
//  2. The result of excludes() depends only on the constraints and the agent's facts. The cache
//     (answers.hpp) saves time, but never changes the result.
//  3. Equal regexes are compiled once. A text is matched only once against each regex, as long as
//     the result stays in the cache.
//  4. If an agent with the same attribute values is in the cache, excludes() reads the agent's
//     attributes once for each selector of the role, and makes one cache lookup. For a role without
//     constraints, it only looks up the role.
//
// A caller that needs the result for each grant should store the result, and call excludes() again
// only when the filter or the agent's facts have changed. The filters of different frameworks are
// independent of each other.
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
  // Creates a filter without constraints, which excludes no agent.
  ConstraintFilter() : answers_(0) {}

  [[nodiscard]] static Result<ConstraintFilter> compile(const OfferConstraints& constraints,
                                                        TextMatchers& matchers,
                                                        const ConstraintLimits& limits = {});

  [[nodiscard]] bool constrains(const Text& role) const { return roles_by_name_.contains(role); }
  // Returns true if the role has a constraint on hostnames.
  [[nodiscard]] bool asks_hostname(const Text& role) const;
  [[nodiscard]] bool excludes(const Text& role, const AgentFacts& agent);

  // Explains why the agent is excluded. Returns the position of the first failing constraint in
  // each of the role's groups, or an empty list if the agent is not excluded. This is slower than
  // excludes() and does not use the cache.
  [[nodiscard]] std::vector<ConstraintPlace> why(const Text& role, const AgentFacts& agent) const;

  // Returns the estimated size of the cache in bytes.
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
  // A group of constraints that excludes some hostnames. The hostnames are in a hash table, so
  // evaluating the group takes the same time however many there are.
  struct HostGroup {
    Lookup<Text, bool> avoided;  // The hostnames that the group excludes.
    Group others;
  };
  struct Role {
    // The distinct selectors that the role's constraints use.
    std::vector<AttributeSelector> selectors;
    std::vector<Group> groups;
    // excludes() uses the next three fields instead of `groups`. Each group is represented in
    // exactly one of the three. `named` has the hostnames from the groups whose only constraint is
    // that the hostname equals a given text.
    Lookup<Text, bool> named;
    std::vector<HostGroup> avoiding;
    // The indexes in `groups` of the groups that are in neither `named` nor `avoiding`.
    std::vector<std::uint32_t> plain;
  };

  static void find_all(const Role& role, const AgentFacts& agent,
                       std::vector<FoundAttribute>& found);
  template <class Matches>
  static bool holds(const Constraint& constraint, const FoundAttribute& found, Matches matches);
  // Returns the index of the first constraint in `group` that fails, or the size of the group if
  // none fails.
  template <class Matches>
  static std::size_t first_failing(const Group& group, const std::vector<FoundAttribute>& found,
                                   Matches matches);
  bool matches_cached(std::uint32_t regex, const Text& text);

  Lookup<Text, std::uint32_t> roles_by_name_;
  std::vector<Role> roles_;
  std::vector<std::unique_ptr<TextMatcher>> regexes_;
  Answers answers_;
  // The cache key that excludes() builds. It is a member so that its memory is reused.
  Answers::AgentClass cache_key_;
};

}  // namespace meseta
