// Compiles OfferConstraints to a ConstraintFilter. Equal selectors and equal regexes are stored
// once.
#include <algorithm>
#include <array>
#include <string>
#include <utility>

#include "engine/base/lookup.hpp"
#include "engine/base/try.hpp"
#include "engine/constraints/constraint_filter.hpp"
#include "engine/constraints/validation.hpp"

namespace meseta {

class ConstraintCompiler {
 public:
  ConstraintCompiler(TextMatchers& matchers, const ConstraintLimits& limits)
      : matchers_(matchers), limits_(limits) {
    filter_.answers_ = Answers(limits.remembered_bytes_max);
  }

  Result<ConstraintFilter> compile(const OfferConstraints& constraints) {
    for (const RoleConstraints& role : constraints.roles) {
      TRY(add_role(role));
    }
    return std::move(filter_);
  }

 private:
  Result<void> add_role(const RoleConstraints& constraints) {
    const auto number = static_cast<std::uint32_t>(filter_.roles_.size());
    filter_.roles_by_name_.insert(constraints.role, number);
    auto& role = filter_.roles_.emplace_back();
    for (auto& named : selectors_) named.clear();
    for (std::size_t g = 0; g < constraints.groups.size(); ++g) {
      auto& group = role.groups.emplace_back();
      for (const AttributeConstraint& given : constraints.groups[g].constraints) {
        ConstraintFilter::Constraint constraint{.kind = given.predicate.kind,
                                                .selector = number_of(given.selector, role),
                                                .regex = 0,
                                                .text = given.predicate.text};
        if (is_regex(constraint.kind)) {
          auto regex = number_of(given.predicate.text);
          if (!regex) {
            return refuse(field_name(constraints.role, {g, group.size()}) + "." +
                          std::string(field_name(constraint.kind)) +
                          ".regex: " + regex.error().message);
          }
          constraint.regex = *regex;
        }
        group.push_back(std::move(constraint));
      }
      index_last_group(role);
    }
    return {};
  }

  static void index_last_group(ConstraintFilter::Role& role) {
    using Test = AttributePredicate::Kind;
    const ConstraintFilter::Group& group = role.groups.back();
    const auto tests_host = [&](const ConstraintFilter::Constraint& one, Test test) {
      return one.kind == test &&
             role.selectors[one.selector].kind == AttributeSelector::Kind::Hostname;
    };
    const auto avoids_host = [&](const auto& one) { return tests_host(one, Test::TextNotEquals); };
    if (group.size() == 1 && tests_host(group.front(), Test::TextEquals)) {
      role.named.insert(group.front().text, true);
    } else if (std::any_of(group.begin(), group.end(), avoids_host)) {
      ConstraintFilter::HostGroup& indexed = role.avoiding.emplace_back();
      indexed.avoided.reserve(group.size());
      for (const ConstraintFilter::Constraint& one : group)
        avoids_host(one) ? void(indexed.avoided.insert(one.text, true))
                         : indexed.others.push_back(one);
    } else {
      role.plain.push_back(static_cast<std::uint32_t>(role.groups.size() - 1));
    }
  }

  static bool is_regex(AttributePredicate::Kind kind) {
    return kind == AttributePredicate::Kind::TextMatches ||
           kind == AttributePredicate::Kind::TextNotMatches;
  }

  // Returns the index of the selector in `role.selectors`. Adds the selector if the role does not
  // have it yet.
  std::uint32_t number_of(const AttributeSelector& selector, ConstraintFilter::Role& role) {
    const auto next = static_cast<std::uint32_t>(role.selectors.size());
    // Ignore `attribute_name` for the pseudo-attributes hostname, region and zone, where it has no
    // meaning.
    auto& named = selectors_[static_cast<std::size_t>(selector.kind)];
    const Text name =
        selector.kind == AttributeSelector::Kind::AttributeName ? selector.attribute_name : Text();
    const auto [number, fresh] = named.insert(name, next);
    if (fresh) role.selectors.push_back(selector);
    return *number;
  }

  Result<std::uint32_t> number_of(const Text& regex) {
    if (const std::uint32_t* const known = regexes_.find(regex)) return *known;
    const auto next = static_cast<std::uint32_t>(filter_.regexes_.size());
    if (next >= limits_.regexes_max) {
      return refuse("too many different regexes; at most " + std::to_string(limits_.regexes_max));
    }
    auto matcher = matchers_.compile(regex.view());
    TRY(matcher);
    filter_.regexes_.push_back(*std::move(matcher));
    regexes_.insert(regex, next);
    return next;
  }

  TextMatchers& matchers_;
  const ConstraintLimits& limits_;
  ConstraintFilter filter_;
  // Finds the selectors of the role that is being compiled. For each selector kind, it maps an
  // attribute name to the selector's index.
  std::array<Lookup<Text, std::uint32_t>, 5> selectors_;
  Lookup<Text, std::uint32_t> regexes_;
};

Result<ConstraintFilter> ConstraintFilter::compile(const OfferConstraints& constraints,
                                                   TextMatchers& matchers,
                                                   const ConstraintLimits& limits) {
  TRY(validate_constraints(constraints, limits));
  return ConstraintCompiler(matchers, limits).compile(constraints);
}

}  // namespace meseta
