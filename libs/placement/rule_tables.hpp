// RuleTables is what follows from a layout alone: which agents suit a kind, and which counts its
// rules need. Equal rules of different kinds share one count.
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
  // One property of all agents.
  struct Column {
    std::vector<std::uint32_t> places;  // By agent: an index in `values`, or kAbsent.
    std::vector<std::string> values;
    bool by_name = false;  // It can differ within a class.
  };
  // The agents that count for a spread.
  struct Scope {
    const Column* per;
    std::vector<bool> agents;
    bool with_cordoned;
  };
  // A count of tasks by place.
  struct Tally {
    const Column* per;
    std::uint32_t scope = kAbsent;     // kAbsent: all agents count.
    const Neighbours* shun = nullptr;  // If set, it counts the tasks that have this anti-affinity.
  };
  // The lists have indices of tallies. The last three are parallel to the rules.
  struct Kind {
    std::uint32_t filter = 0;
    bool tolerates_cordon = false;
    std::vector<std::uint32_t> member_of;  // Increasing.
    std::vector<std::uint32_t> shunned_by;
    std::vector<std::uint32_t> affinity;
    std::vector<std::uint32_t> anti_affinity;
    std::vector<std::uint32_t> spread;

    [[nodiscard]] bool is_in(std::uint32_t tally) const;
  };

  RuleTables(Layout of, std::shared_ptr<TextMatchers> matchers);

  [[nodiscard]] const Column& column(const std::string& name);
  [[nodiscard]] const std::string* property(std::uint32_t agent, const std::string& name);
  [[nodiscard]] std::optional<RuleViolation> lasting_violation(std::uint32_t kind,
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
    std::vector<std::uint16_t> known;  // By class: an index in `answers`, plus 1.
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
  [[nodiscard]] std::optional<RuleViolation> look(const Rules& rules, std::uint32_t agent);

  Matcher matcher_;
  std::map<std::string, Column> columns_;
  std::vector<Filter> filters_;
  std::map<std::pair<std::string_view, std::string_view>, std::vector<std::uint32_t>> labelled_;
  // By the encoding of what makes them.
  std::map<std::string, std::uint32_t> filter_numbers_;
  std::map<std::string, std::uint32_t> scope_numbers_;
  std::map<std::string, std::uint32_t> tally_numbers_;
  std::map<std::uint32_t, std::uint32_t> shunning_;  // By the tally of the shunned tasks.
};

}  // namespace meseta::placement
