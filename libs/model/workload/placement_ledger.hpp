// PlacementLedger holds the placement rules of a run, and counts the tasks that the frameworks have
// launched on each agent.
//
// All frameworks of a scenario share one PlacementLedger, just as the pods of all teams share one
// scheduler in Kubernetes. A task counts from its launch until its framework learns that it has
// ended. An agent that is down still counts for `spread`. A "site" is the index of an agent in the
// scenario, and a "kind" is the index of a set of placement rules.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "engine/base/lookup.hpp"
#include "engine/base/time.hpp"
#include "engine/constraints/offer_constraints.hpp"
#include "placement/rule_index.hpp"

namespace meseta {

class PlacementLedger {
 public:
  // The interval at which a demand is updated to reflect the tasks of other frameworks.
  static constexpr Duration kCheckInterval = seconds(2);

  // In `layout`, the agents of each class must be consecutive. `grace` is the longest grace period
  // of any task that can be preempted.
  PlacementLedger(placement::Layout layout, std::shared_ptr<TextMatchers> matchers, Duration grace);

  // Returns the attribute that marks the agents of a class. Each agent must have this attribute, so
  // that a demand can select a whole class.
  [[nodiscard]] static Attribute class_attribute(std::uint32_t of_class);

  [[nodiscard]] const placement::RuleIndex& rule_index() const { return rule_index_; }
  [[nodiscard]] std::uint32_t kind(const Text& rules) const;
  [[nodiscard]] const placement::Rules& rules(std::uint32_t kind) const {
    return rule_index_.layout().kinds[kind];
  }
  // Returns the site of the agent, which must belong to the scenario. The site is remembered, so
  // later calls need only the agent's id.
  std::uint32_t site(AgentId agent, const Text& hostname);
  [[nodiscard]] std::uint32_t site(AgentId agent) const { return *sites_.find(agent); }
  [[nodiscard]] std::uint32_t site(const Text& hostname) const;
  [[nodiscard]] std::uint32_t sites() const { return first_sites_.back(); }
  [[nodiscard]] std::size_t classes() const { return first_sites_.size() - 1; }
  [[nodiscard]] std::uint32_t class_of(std::uint32_t site) const {
    return rule_index_.layout().agents[site].class_index;
  }

  void add(std::uint32_t kind, std::uint32_t site);
  void remove(std::uint32_t kind, std::uint32_t site);
  [[nodiscard]] std::uint64_t changes() const { return changes_; }

  [[nodiscard]] bool allows(std::uint32_t kind, std::uint32_t site) const {
    return !rule_index_.violation(kind, site);
  }
  [[nodiscard]] std::uint32_t most(std::uint32_t kind, std::uint32_t site) const {
    return rule_index_.tasks_max(kind, site);
  }
  // Returns the result of allows() for each site. Sites in a class whose entry in `classes` is
  // false are reported as not allowed.
  [[nodiscard]] std::vector<bool> allowed_sites(std::uint32_t kind,
                                                const std::vector<bool>& classes) const;
  [[nodiscard]] bool excludes_class(std::uint32_t kind, std::uint32_t of_class) const;
  // Returns true if launching a task can make an agent allowed for this kind that was not allowed
  // before. This is possible with spread and affinity rules.
  [[nodiscard]] bool can_open(std::uint32_t kind) const;
  // Returns true if tasks of this kind must be placed one at a time, because the placement of one
  // task affects where the next may run.
  [[nodiscard]] bool is_placed_singly(std::uint32_t kind) const;

  // The result of choice(): offer constraints that restrict a demand to the sites that are true in
  // `open`.
  struct Choice {
    // The constraints, or nullopt if no site is open.
    std::optional<std::vector<ConstraintGroup>> groups;
    // True if there are too many open sites to name, so that `groups` names only the subset that
    // `turn` selected.
    bool partial = false;
  };
  [[nodiscard]] Choice choice(const std::vector<bool>& open, std::uint64_t turn) const;
  // Returns how long a demand keeps naming the same subset of agents. The time exceeds the grace
  // period, so that the demand still names an agent when the tasks preempted there have ended.
  [[nodiscard]] Duration turn() const {
    return grace_ > Duration{} ? grace_ + kCheckInterval * 2 : kCheckInterval;
  }

 private:
  [[nodiscard]] const std::vector<bool>& suitable_sites(std::uint32_t kind) const;
  [[nodiscard]] AttributeConstraint host_constraint(std::uint32_t site, bool equals) const;

  placement::RuleIndex rule_index_;
  Lookup<Text, std::uint32_t> kinds_;
  Lookup<Text, std::uint32_t> named_sites_;
  Lookup<AgentId, std::uint32_t> sites_;
  // The first site of each class, followed by the total number of sites.
  std::vector<std::uint32_t> first_sites_;
  // The cached results of excludes_class(), keyed by RuleIndex::filter_of() and class.
  mutable Lookup<std::uint64_t, bool> excluded_;
  // Whether taints, constraints and volumes allow each site, indexed by RuleIndex::filter_of() and
  // site. Each row is filled on first use.
  mutable std::vector<std::vector<bool>> suits_;
  std::uint64_t changes_ = 0;
  Duration grace_;
};

}  // namespace meseta
