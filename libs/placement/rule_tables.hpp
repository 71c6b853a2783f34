// RuleTables holds the data that RuleIndex derives from a Layout alone: which agents suit each kind
// of task, and which task counters the rules need. Equal rules of different kinds share one
// counter.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "placement/matcher.hpp"
#include "placement/rule_index.hpp"

namespace meseta::placement {

inline constexpr std::uint32_t kAbsent = UINT32_MAX;

class RuleTables {
 public:
  // The values that one property, such as `zone`, has on all agents.
  struct Column {
    // For each agent, the index of its value in `values`, or kAbsent if the agent does not have the
    // property.
    std::vector<std::uint32_t> places;
    std::vector<std::string> values;
    // True if the value is the agent's name for some class, so that it can differ between the
    // agents of one class.
    bool by_name = false;
  };
  // The set of agents that count for a spread rule.
  struct Scope {
    const Column* per;
    std::vector<bool> agents;
    bool with_cordoned;
  };
  // Describes a counter of tasks, which has one count for each value of the property `per`.
  struct Tally {
    const Column* per;
    // The index in `scopes` of the agents whose tasks are counted. kAbsent means all agents.
    std::uint32_t scope = kAbsent;
    // If set, the counter counts the tasks that have this anti-affinity rule, instead of the tasks
    // that a selector matches.
    const Neighbours* anti_affinity = nullptr;
  };
  // The derived data for one kind of task. All lists hold indexes into `tallies`. `affinity`,
  // `anti_affinity` and `spread` have one element for each rule in the list of the same name in
  // Rules.
  struct Kind {
    std::uint32_t filter = 0;
    bool tolerates_cordon = false;
    // The tallies that count tasks of this kind, in increasing order.
    std::vector<std::uint32_t> member_of;
    std::vector<std::uint32_t> repelled_by;
    std::vector<std::uint32_t> affinity;
    std::vector<std::uint32_t> anti_affinity;
    std::vector<std::uint32_t> spread;

    [[nodiscard]] bool is_in(std::uint32_t tally) const;
  };

  RuleTables(Layout of, std::shared_ptr<TextMatchers> matchers);

  [[nodiscard]] const Column& column(const std::string& name);
  [[nodiscard]] const std::string* property(std::uint32_t agent, const std::string& name);
  [[nodiscard]] std::optional<RuleViolation> static_violation(std::uint32_t kind,
                                                              std::uint32_t agent);
  [[nodiscard]] std::vector<std::uint32_t> kinds_of(const Selector& selector);
  [[nodiscard]] bool meets(const Selector& selector, std::uint32_t agent);
  [[nodiscard]] std::optional<RuleViolation> constraint_violation(const Rules& rules,
                                                                  std::uint32_t agent);

  const Layout layout;
  std::vector<Kind> kinds;
  std::vector<Tally> tallies;
  std::vector<Scope> scopes;

 private:
  struct Filter {
    bool by_name = false;
    // The cached result for each agent class, as an index in `answers` plus 1. 0 means that the
    // result is not computed yet.
    std::vector<std::uint16_t> known;
    std::vector<std::optional<RuleViolation>> answers;
  };

  void add_filter(std::uint32_t kind);
  void add_tallies(std::uint32_t kind);
  [[nodiscard]] std::uint32_t scope_of(std::uint32_t kind, const SpreadRule& rule);
  [[nodiscard]] std::uint32_t tally_of(const Selector& tasks, const std::string& per,
                                       std::uint32_t scope);
  [[nodiscard]] bool meets_any(const std::vector<Selector>& alternatives, std::uint32_t agent);
  [[nodiscard]] std::optional<RuleViolation> taint_violation(const Rules& rules,
                                                             std::uint32_t agent) const;
  [[nodiscard]] std::optional<RuleViolation> find_static_violation(const Rules& rules,
                                                                   std::uint32_t agent);

  Matcher matcher_;
  std::map<std::string, Column> columns_;
  std::vector<Filter> filters_;
  std::map<std::pair<std::string_view, std::string_view>, std::vector<std::uint32_t>> labelled_;
  // These maps find an existing filter, scope or tally by the encoded rule fields that define it,
  // so that equal rules share one.
  std::map<std::string, std::uint32_t> filter_numbers_;
  std::map<std::string, std::uint32_t> scope_numbers_;
  std::map<std::string, std::uint32_t> tally_numbers_;
  // Maps the tally of the tasks that an anti-affinity rule selects to the tally of the tasks that
  // have this rule.
  std::map<std::uint32_t, std::uint32_t> repelling_tallies_;
};

}  // namespace meseta::placement
