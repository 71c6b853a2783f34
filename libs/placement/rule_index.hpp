// RuleIndex is the tasks on the agents of a cluster, as far as rules look at them. It says which
// rule keeps one more task from an agent. It knows no resources, and it chooses nothing.
//
// Agents and kinds of tasks are indices, and fixed. Agents that may be added later begin as Gone.
// The cost of a test or a change depends on the rules that concern the kind, not on the number of
// agents or tasks. remove() undoes add(). Copies share a cache, so only one thread may use them.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/constraints/text_matchers.hpp"
#include "engine/event/info.hpp"
#include "placement/rules.hpp"
#include "placement/spread_counts.hpp"

namespace meseta::placement {

// Those up to Volume do not depend on other tasks. Only the last two can end when tasks are added.
enum class Rule : std::uint8_t {
  Gone,
  Cordoned,
  Taint,
  Constraint,
  Volume,
  TasksMax,
  HostPort,
  AntiAffinity,
  OthersAntiAffinity,
  Spread,
  Affinity,
};

// `cordoned`, `taint`, `host-port` and so on.
[[nodiscard]] std::string_view name_of(Rule rule);

[[nodiscard]] bool tolerates(const Rules& rules, const Taint& taint);

struct RuleViolation {
  Rule rule = Rule::Gone;
  std::uint32_t item = 0;  // Which of several rules of this sort.

  friend auto operator<=>(const RuleViolation&, const RuleViolation&) = default;
};

// A cordoned agent still counts as a place for `spread`. One that is gone does not.
enum class Standing : std::uint8_t { Open, Cordoned, Gone };

struct Layout {
  struct Class {
    AgentInfo info;  // Without the hostname.
    AgentTerms terms;
  };
  struct Agent {
    std::string name;
    std::uint32_t of_class = 0;
  };

  std::vector<Class> classes;
  std::vector<Agent> agents;
  std::vector<Rules> kinds;
};

class RuleTables;

class RuleIndex {
 public:
  RuleIndex(Layout layout, std::shared_ptr<TextMatchers> matchers);

  [[nodiscard]] const Layout& layout() const;

  // Whatever the rules say. The agent must not be gone.
  void add(std::uint32_t kind, std::uint32_t agent);
  void remove(std::uint32_t kind, std::uint32_t agent);
  // An agent that goes must have no tasks.
  void set_standing(std::uint32_t agent, Standing standing);
  [[nodiscard]] Standing standing(std::uint32_t agent) const { return standings_[agent]; }
  [[nodiscard]] std::uint32_t tasks_on(std::uint32_t agent) const;

  // The first rule that forbids one more task of this kind on the agent.
  [[nodiscard]] std::optional<RuleViolation> violation(std::uint32_t kind,
                                                       std::uint32_t agent) const;
  // The same of Taint, Constraint and Volume, which never change.
  [[nodiscard]] std::optional<RuleViolation> lasting_violation(std::uint32_t kind,
                                                               std::uint32_t agent) const;
  // The same from HostPort on.
  [[nodiscard]] std::optional<RuleViolation> violation_by_tasks(std::uint32_t kind,
                                                                std::uint32_t agent) const;
  // Whether all other agents of the class then have a violation, too, or also have none.
  [[nodiscard]] bool holds_for_class(std::uint32_t kind, std::optional<RuleViolation> answer) const;
  // With its present standing the agent never gets more tasks of this kind, whatever else runs.
  [[nodiscard]] std::uint32_t most(std::uint32_t kind, std::uint32_t agent) const;
  // As in `taint gpu=true:NoSchedule`. The arguments are those for which the violation was given.
  [[nodiscard]] std::string explain(RuleViolation violation, std::uint32_t kind,
                                    std::uint32_t agent) const;

  // Kinds with the same number have the same lasting violations. The numbers are dense.
  [[nodiscard]] std::uint32_t filter_of(std::uint32_t kind) const;
  // Whether its affinity, anti-affinity or spread counts tasks of its own kind.
  [[nodiscard]] bool selects_itself(std::uint32_t kind) const;
  // Returns numbers for the counts of tasks that this kind is in or looks at. Tasks of two kinds
  // without a common number do not affect each other by affinity, anti-affinity or spread.
  [[nodiscard]] std::vector<std::uint32_t> tallies_of(std::uint32_t kind) const;
  [[nodiscard]] std::size_t tallies() const { return tallies_.size(); }
  // In increasing order.
  [[nodiscard]] std::vector<std::uint32_t> kinds_of(const Selector& selector) const;
  [[nodiscard]] bool selects(const Selector& selector, std::uint32_t agent) const;
  // Whether the agent's tasks count for a spread of the kind, by `honors_constraints` and
  // `honors_taints`.
  [[nodiscard]] bool counts_for(const SpreadRule& rule, std::uint32_t kind,
                                std::uint32_t agent) const;
  // Null if the agent lacks it.
  [[nodiscard]] const std::string* property(std::uint32_t agent, const std::string& name) const;

 private:
  void count(std::uint32_t kind, std::uint32_t agent, int change);
  void count_agent(std::uint32_t agent, int change);
  [[nodiscard]] bool counts(std::uint32_t scope, std::uint32_t agent) const;
  [[nodiscard]] std::uint32_t beside(std::uint32_t tally, std::uint32_t agent) const;
  [[nodiscard]] std::optional<RuleViolation> port_violation(std::uint32_t kind,
                                                            std::uint32_t agent) const;
  [[nodiscard]] std::optional<RuleViolation> spread_violation(std::uint32_t kind,
                                                              std::uint32_t agent) const;
  [[nodiscard]] std::optional<RuleViolation> affinity_violation(std::uint32_t kind,
                                                                std::uint32_t agent) const;

  std::shared_ptr<RuleTables> tables_;
  std::vector<Standing> standings_;                    // By agent, like the next two.
  std::vector<std::vector<std::uint32_t>> tasks_;      // Their kinds.
  std::vector<std::vector<std::uint32_t>> listeners_;  // The kinds of those with host ports.
  std::vector<SpreadCounts> tallies_;                  // Tasks by place.
  std::vector<SpreadCounts> scopes_;                   // Agents by place.
};

}  // namespace meseta::placement
