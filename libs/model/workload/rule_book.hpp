// RuleBook is the placement rules of a run, and the tasks that its frameworks have launched.
//
// All frameworks of a scenario share it, as the pods of all teams share one scheduler in
// Kubernetes. A task counts from its launch until its framework learns of its end. An agent that is
// down stays a place for `spread`. A site is the index of an agent in the scenario.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "engine/base/lookup.hpp"
#include "engine/base/time.hpp"
#include "engine/constraints/offer_constraints.hpp"
#include "placement/rule_index.hpp"

namespace meseta {

class RuleBook {
 public:
  static constexpr Duration kLook = seconds(2);  // A demand follows the tasks of others so often.

  // The agents of a class must follow each other. `grace` is the longest of a victim.
  RuleBook(placement::Layout layout, std::shared_ptr<TextMatchers> matchers, Duration grace);

  // Each agent must have this attribute, so that a demand can name its class.
  [[nodiscard]] static Attribute class_mark(std::uint32_t of_class);

  [[nodiscard]] const placement::RuleIndex& rule_index() const { return rule_index_; }
  [[nodiscard]] std::uint32_t kind(const Text& rules) const;
  [[nodiscard]] const placement::Rules& rules(std::uint32_t kind) const {
    return rule_index_.layout().kinds[kind];
  }
  // The agent must be one of the scenario. From then on its id is enough.
  std::uint32_t site(AgentId agent, const Text& hostname);
  [[nodiscard]] std::uint32_t site(AgentId agent) const { return *sites_.find(agent); }
  [[nodiscard]] std::uint32_t site(const Text& hostname) const;
  [[nodiscard]] std::uint32_t sites() const { return first_sites_.back(); }
  [[nodiscard]] std::size_t classes() const { return first_sites_.size() - 1; }
  [[nodiscard]] std::uint32_t class_of(std::uint32_t site) const {
    return rule_index_.layout().agents[site].of_class;
  }

  void add(std::uint32_t kind, std::uint32_t site);
  void remove(std::uint32_t kind, std::uint32_t site);
  [[nodiscard]] std::uint64_t changes() const { return changes_; }

  [[nodiscard]] bool allows(std::uint32_t kind, std::uint32_t site) const {
    return !rule_index_.violation(kind, site);
  }
  [[nodiscard]] std::uint32_t most(std::uint32_t kind, std::uint32_t site) const {
    return rule_index_.most(kind, site);
  }
  // Returns, by site, whether allows() is true. It is false in the classes that `classes` lacks.
  [[nodiscard]] std::vector<bool> allowed_sites(std::uint32_t kind,
                                                const std::vector<bool>& classes) const;
  [[nodiscard]] bool excludes_class(std::uint32_t kind, std::uint32_t of_class) const;
  // Whether a launch can make an agent suit the kind.
  [[nodiscard]] bool can_open(std::uint32_t kind) const;
  // Whether it depends on the agent of one task where the next one may go.
  [[nodiscard]] bool goes_singly(std::uint32_t kind) const;

  // For a demand: the sites that are `open`.
  struct Choice {
    std::optional<std::vector<ConstraintGroup>> groups;  // No value: there is none.
    bool partial = false;  // They are too many to name, so `turn` has chosen some.
  };
  [[nodiscard]] Choice choice(const std::vector<bool>& open, std::uint64_t turn) const;
  // If agents took turns faster, the room of victims would no longer be asked for when they end.
  [[nodiscard]] Duration turn() const { return grace_ > Duration{} ? grace_ + kLook * 2 : kLook; }

 private:
  [[nodiscard]] const std::vector<bool>& suitable_sites(std::uint32_t kind) const;
  [[nodiscard]] AttributeConstraint host_test(std::uint32_t site, bool equals) const;

  placement::RuleIndex rule_index_;
  Lookup<Text, std::uint32_t> kinds_;
  Lookup<Text, std::uint32_t> named_sites_;
  Lookup<AgentId, std::uint32_t> sites_;
  std::vector<std::uint32_t> first_sites_;        // By class, and one more.
  mutable Lookup<std::uint64_t, bool> excluded_;  // By filter and class.
  // By filter and site: whether taints, constraints and volumes allow it. Empty until it is needed.
  mutable std::vector<std::vector<bool>> suits_;
  std::uint64_t changes_ = 0;
  Duration grace_;
};

}  // namespace meseta
