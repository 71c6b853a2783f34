#include "planning/import/rules_yaml.hpp"

#include <algorithm>
#include <cctype>
#include <cstdlib>
#include <vector>

#include "engine/resources/json_value.hpp"
#include "model/traces/table.hpp"
#include "placement/rule_text.hpp"

namespace meseta::planning {

namespace {

class RuleWriter {
 public:
  std::string text;

  template <class Item>
  void list(const char* name, const std::vector<Item>& items, const char* brackets = "[]") {
    if (items.empty()) return;
    text.append("    ").append(name) += ": ";
    add_all(items, brackets);
    text += '\n';
  }

  void word(const char* name, const std::string& value) {
    if (!value.empty())
      text.append("    ").append(name).append(": ").append(yaml_word(value)) += '\n';
  }

  void preferences(const placement::Preferences& prefers) {
    if (prefers == placement::Preferences()) return;
    text += "    prefers:\n";
    list("  agents", prefers.agents);
    list("  neighbours", prefers.neighbours);
    list("  spread", prefers.spread);
    word("  default_spread", prefers.default_spread ? "true" : "");
    word("  assumed", prefers.assumed);
  }

 private:
  template <class Item>
  void add_all(const std::vector<Item>& items, const char* brackets = "[]") {
    text += brackets[0];
    for (const Item& item : items) {
      if (&item != items.data()) text += ", ";
      add(item);
    }
    text += brackets[1];
  }

  template <class Item>
  void add(const Item& item) {
    text += yaml_word(placement::to_string(item));
  }

  void add(const placement::Label& label) {
    text.append(yaml_word(label.name)).append(": ") += yaml_word(label.value);
  }

  void add(const placement::Selector& alternative) {
    text += "{all: ";
    // An empty list is not allowed, so write `[hostname]`, which every agent matches.
    alternative.empty() ? void(text += "[hostname]") : add_all(alternative);
    text += '}';
  }

  void add(const placement::BoundVolume& volume) {
    text += "{any_of: ";
    add_all(volume.any_of);
    text += '}';
  }

  void open_place(const std::string& per, const placement::Selector& tasks) {
    text.append("{per: ") += yaml_word(per);
    if (tasks.empty()) return;
    text += ", tasks: ";
    add_all(tasks);
  }

  void add(const placement::Neighbours& rule) {
    open_place(rule.per, rule.tasks);
    text += '}';
  }

  void add(const placement::PreferredAgents& rule) {
    text += "{all: ";
    add_all(rule.all);
    text += ", weight: " + std::to_string(rule.weight) + "}";
  }

  void add(const placement::PreferredNeighbours& rule) {
    open_place(rule.per, rule.tasks);
    text += ", weight: " + std::to_string(std::abs(rule.weight));
    text += rule.weight < 0 ? ", apart: true}" : "}";
  }

  void add(const placement::SpreadRule& rule) {
    open_place(rule.per, rule.tasks);
    if (rule.skew_max > (rule.tasks_max == 0 ? 1U : 0U))
      text += ", skew_max: " + std::to_string(rule.skew_max);
    if (rule.tasks_max != 0) text += ", tasks_max: " + std::to_string(rule.tasks_max);
    if (rule.places_min > 1) text += ", places_min: " + std::to_string(rule.places_min);
    if (!rule.honors_constraints) text += ", honors_constraints: false";
    if (rule.honors_taints) text += ", honors_taints: true";
    text += '}';
  }
};

}  // namespace

std::string yaml_word(const std::string& text) {
  const bool plain = !text.empty() && !same_word(text, "null") &&
                     std::isalnum(static_cast<unsigned char>(text[0])) != 0 &&
                     std::all_of(text.begin(), text.end(), [](char c) {
                       return std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '-' ||
                              c == '_' || c == '.' || c == '/';
                     });
  return plain ? text : json_quoted(text);
}

std::string terms_yaml(const placement::AgentProperties& terms) {
  RuleWriter to;
  to.list("labels", terms.labels, "{}");
  to.list("taints", terms.taints);
  if (terms.tasks_max) to.text += "    tasks_max: " + std::to_string(*terms.tasks_max) + "\n";
  if (terms.cordoned) to.text += "    cordoned: true\n";
  return std::move(to.text);
}

std::string rules_yaml(std::span<const placement::Rules> sets) {
  RuleWriter to{sets.empty() ? "" : "\n# Where tasks may run.\nrules:\n"};
  for (const placement::Rules& set : sets) {
    to.text += "  - name: " + yaml_word(set.name) + "\n";
    to.list("labels", set.labels, "{}");
    to.list("constraints", set.constraints);
    to.list("any_of", set.any_of);
    to.list("tolerations", set.tolerations);
    to.list("volumes", set.volumes);
    to.list("host_ports", set.host_ports);
    to.list("affinity", set.affinity);
    to.list("anti_affinity", set.anti_affinity);
    to.list("spread", set.spread);
    to.preferences(set.prefers);
    if (set.every_agent) to.text += "    every_agent: true\n";
    if (!set.preempts) to.text += "    preempts: false\n";
    if (!set.replaced) to.text += "    replaced: false\n";
    to.word("why_not_replaced", set.why_not_replaced);
    to.word("replacement", set.replacement);
    to.word("keeps_agent", set.keeps_agent);
  }
  return std::move(to.text);
}

std::string budgets_yaml(std::span<const placement::Budget> budgets) {
  RuleWriter to{budgets.empty() ? "" : "\nbudgets:\n"};
  for (const placement::Budget& budget : budgets) {
    to.text += "  - name: " + yaml_word(budget.name) + "\n";
    to.list("tasks", budget.tasks);
    to.text += "    away_max: " + std::to_string(budget.unavailable_max) + "\n";
  }
  return std::move(to.text);
}

}  // namespace meseta::planning
