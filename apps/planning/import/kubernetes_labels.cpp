// This file removes labels that differ from pod to pod, because they would give each pod its own
// set of rules.
#include <unordered_map>
#include <unordered_set>

#include "placement/matcher.hpp"
#include "planning/import/agent_conditions.hpp"
#include "planning/import/kubernetes_groups.hpp"

namespace meseta::planning::kubernetes {

namespace {

// A label key can count as unique to each pod only if its number of distinct values exceeds the
// number of its pods' owners by more than this.
constexpr std::size_t kSpareValuesMax = 500;

struct KeyUse {
  std::unordered_set<std::string_view> values;
  std::unordered_set<std::string_view> owners;
  std::size_t pods = 0;
};

struct KeyTests {
  std::unordered_set<std::string_view> values;
  bool any_value = false;
};

bool is_controller_label(std::string_view key) {
  return is_one_of(key, {"pod-template-hash", "pod-template-generation", "controller-revision-hash",
                         "controller-uid", "batch.kubernetes.io/controller-uid",
                         "batch.kubernetes.io/job-completion-index",
                         "statefulset.kubernetes.io/pod-name", "apps.kubernetes.io/pod-index"});
}

std::unordered_map<std::string, KeyTests> unique_label_keys(const std::vector<PodGroup>& groups) {
  std::unordered_map<std::string_view, KeyUse> uses;
  for (const PodGroup& group : groups) {
    for (const placement::Label& label : group.shape.rules.labels) {
      KeyUse& use = uses[label.name];
      if (label.name.starts_with('.') || is_controller_label(label.name)) continue;
      use.values.insert(label.value);
      use.owners.insert(group.owner);
      use.pods += group.members.size();
    }
  }
  std::unordered_map<std::string, KeyTests> keys;
  for (const auto& [key, use] : uses) {
    const bool unique =
        use.values.size() > use.owners.size() + kSpareValuesMax && 2 * use.values.size() > use.pods;
    if (unique || is_controller_label(key)) keys.try_emplace(std::string(key));
  }
  return keys;
}

}  // namespace

void drop_unique_labels(std::vector<PodGroup>& groups, const DisruptionBudgets& budgets,
                        Facts& facts) {
  std::unordered_map<std::string, KeyTests> keys = unique_label_keys(groups);
  const auto note = [&](const Selector& selector) {
    for (const Condition& one : selector) {
      const auto key = keys.find(one.property);
      if (key == keys.end()) continue;
      if (one.kind == Condition::Kind::Equals || one.kind == Condition::Kind::In) {
        for (const std::string_view value : placement::values_of(one))
          key->second.values.insert(value);
      } else {
        key->second.any_value = true;
      }
    }
  };
  for (const auto& [name, budget] : budgets) note(budget.budget.tasks);
  for (const PodGroup& group : groups) {
    for (const PodTerm& term : group.shape.terms) note(term.neighbours.tasks);
    each_place_rule(group.shape.rules, [&](const auto& rule) { note(rule.tasks); });
  }
  for (PodGroup& group : groups) {
    std::erase_if(group.shape.rules.labels, [&](const placement::Label& label) {
      const auto key = keys.find(label.name);
      if (key == keys.end() || key->second.any_value || key->second.values.contains(label.value))
        return false;
      facts.add(kDroppedLabelFact, label.name);
      return true;
    });
  }
}

}  // namespace meseta::planning::kubernetes
