// RuleIndex tracks which tasks run on which agents, as far as placement rules need to know. It
// reports which rule forbids one more task on an agent. It knows nothing about resources, and it
// does not choose agents.
//
// Agents and kinds of tasks are identified by their indexes in a Layout, which never changes. An
// agent that may be added later must be in the layout from the start, and be set to Standing::Gone.
// The cost of a query or an update depends on the rules that concern the task's kind, not on the
// number of agents or tasks. remove() undoes add(). Copies of a RuleIndex share a cache, so all
// copies must be used by one thread.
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

// The types of rules that can keep a task from an agent. The rules from Gone to Volume do not
// depend on other tasks. Only a violation of Spread or Affinity can disappear when more tasks are
// added.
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

// Returns the name of the rule, such as `cordoned`, `taint` or `host-port`.
[[nodiscard]] std::string_view name_of(Rule rule);

[[nodiscard]] bool tolerates(const Rules& rules, const Taint& taint);

struct RuleViolation {
  Rule rule = Rule::Gone;
  // The index of the violated rule among the rules of this type, such as the index of a constraint.
  std::uint32_t item = 0;

  friend auto operator<=>(const RuleViolation&, const RuleViolation&) = default;
};

// Whether an agent takes new tasks. A cordoned agent still counts as a place for `spread` rules,
// but an agent that is gone does not.
enum class Standing : std::uint8_t { Open, Cordoned, Gone };

struct Layout {
  struct Class {
    // The description that the agents of the class share. Its hostname is not used.
    AgentInfo info;
    AgentProperties terms;
  };
  struct Agent {
    std::string name;
    std::uint32_t class_index = 0;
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

  // Records a task of this kind on the agent, even if that violates a rule. The agent must not be
  // gone.
  void add(std::uint32_t kind, std::uint32_t agent);
  void remove(std::uint32_t kind, std::uint32_t agent);
  // Changes the agent's standing. An agent must have no tasks when it is set to Gone.
  void set_standing(std::uint32_t agent, Standing standing);
  [[nodiscard]] Standing standing(std::uint32_t agent) const { return standings_[agent]; }
  [[nodiscard]] std::uint32_t tasks_on(std::uint32_t agent) const;

  // Returns the first rule that forbids one more task of this kind on the agent, or no value if the
  // task is allowed.
  [[nodiscard]] std::optional<RuleViolation> violation(std::uint32_t kind,
                                                       std::uint32_t agent) const;
  // Works like violation(), but checks only the rules Taint, Constraint and Volume, whose results
  // never change.
  [[nodiscard]] std::optional<RuleViolation> static_violation(std::uint32_t kind,
                                                              std::uint32_t agent) const;
  // Works like violation(), but checks only the rules that depend on which other tasks run: host
  // ports, anti-affinity, spread and affinity.
  [[nodiscard]] std::optional<RuleViolation> violation_by_tasks(std::uint32_t kind,
                                                                std::uint32_t agent) const;
  // `answer` is the result of violation_by_tasks() for one agent. Returns true if the result
  // applies to that agent's whole class: either all agents of the class have a violation, or none
  // has.
  [[nodiscard]] bool holds_for_class(std::uint32_t kind, std::optional<RuleViolation> answer) const;
  // Returns an upper bound for the number of tasks of this kind on the agent, regardless of which
  // other tasks run. The bound assumes that the agent keeps its current standing.
  [[nodiscard]] std::uint32_t tasks_max(std::uint32_t kind, std::uint32_t agent) const;
  // Describes a violation, as in `taint gpu=true:NoSchedule`. `kind` and `agent` must be the
  // arguments for which the violation was returned.
  [[nodiscard]] std::string explain(RuleViolation violation, std::uint32_t kind,
                                    std::uint32_t agent) const;

  // Returns a number that is equal for kinds with the same constraints, tolerations and volumes,
  // and so with the same results of static_violation(). The numbers are consecutive, starting at
  // 0.
  [[nodiscard]] std::uint32_t filter_of(std::uint32_t kind) const;
  // Returns true if an affinity, anti-affinity or spread rule of this kind counts tasks of the same
  // kind.
  [[nodiscard]] bool selects_itself(std::uint32_t kind) const;
  // Returns the ids of the task counters (tallies) that count tasks of this kind, or that the
  // kind's rules read. If two kinds have no id in common, their tasks do not affect each other
  // through affinity, anti-affinity or spread.
  [[nodiscard]] std::vector<std::uint32_t> tallies_of(std::uint32_t kind) const;
  [[nodiscard]] std::size_t tallies() const { return tallies_.size(); }
  // Returns the kinds of tasks whose labels match the selector, in increasing order.
  [[nodiscard]] std::vector<std::uint32_t> kinds_of(const Selector& selector) const;
  [[nodiscard]] bool selects(const Selector& selector, std::uint32_t agent) const;
  // Returns true if the tasks on the agent count for this spread rule of the kind, according to the
  // rule's `honors_constraints` and `honors_taints`.
  [[nodiscard]] bool counts_for(const SpreadRule& rule, std::uint32_t kind,
                                std::uint32_t agent) const;
  // Returns the value of the agent's property, or null if the agent does not have the property.
  [[nodiscard]] const std::string* property(std::uint32_t agent, const std::string& name) const;

 private:
  void count(std::uint32_t kind, std::uint32_t agent, int change);
  void count_agent(std::uint32_t agent, int change);
  [[nodiscard]] bool is_in_scope(std::uint32_t scope, std::uint32_t agent) const;
  [[nodiscard]] std::uint32_t tasks_in_place(std::uint32_t tally, std::uint32_t agent) const;
  [[nodiscard]] std::optional<RuleViolation> port_violation(std::uint32_t kind,
                                                            std::uint32_t agent) const;
  [[nodiscard]] std::optional<RuleViolation> spread_violation(std::uint32_t kind,
                                                              std::uint32_t agent) const;
  [[nodiscard]] std::optional<RuleViolation> affinity_violation(std::uint32_t kind,
                                                                std::uint32_t agent) const;

  std::shared_ptr<RuleTables> tables_;
  std::vector<Standing> standings_;  // The standing of each agent.
  // For each agent, the kind of each task that runs on it.
  std::vector<std::vector<std::uint32_t>> tasks_;
  // For each agent, the kind of each of its tasks that uses host ports.
  std::vector<std::vector<std::uint32_t>> port_users_;
  // For each of RuleTables::tallies, the number of tasks in each place.
  std::vector<SpreadCounts> tallies_;
  // For each of RuleTables::scopes, the number of agents in each place.
  std::vector<SpreadCounts> scopes_;
};

}  // namespace meseta::placement
