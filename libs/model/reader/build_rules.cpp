#include "model/reader/build_rules.hpp"

#include <set>

#include "engine/resources/text_cursor.hpp"
#include "engine/resources/text_form.hpp"
#include "placement/rule_text.hpp"
#include "text/known_names.hpp"
#include "text/re2_matchers.hpp"

namespace meseta {

namespace {

using google::protobuf::RepeatedPtrField;

template <class T>
std::vector<T> parse_items(const google::protobuf::Message& at, const char* field,
                           const RepeatedPtrField<std::string>& texts,
                           Result<T> (*parse)(std::string_view), const Building& building) {
  std::vector<T> items;
  for (int i = 0; i < texts.size(); ++i) {
    Result<T> item = parse(texts[i]);
    if (item) {
      items.push_back(*std::move(item));
    } else {
      building.findings.refuse(
          building.places.of_item(at, field, i),
          std::string(field) + " has " + quote_input(texts[i]) + "; " + item.error().message);
    }
  }
  return items;
}

Result<placement::Condition> condition_of(std::string_view text) {
  Re2Matchers matchers;
  return placement::parse_condition(text, matchers);
}

std::vector<placement::Label> build_labels(const RepeatedPtrField<scenario::Label>& from) {
  std::vector<placement::Label> labels;
  for (const scenario::Label& label : from) labels.push_back({label.name(), label.value()});
  return labels;
}

std::vector<placement::Selector> build_any_of(const RepeatedPtrField<scenario::Alternative>& from,
                                              const Building& building) {
  std::vector<placement::Selector> selectors;
  for (const auto& one : from)
    selectors.push_back(parse_items(one, "all", one.all(), condition_of, building));
  return selectors;
}

template <class Message>
placement::Neighbours build_neighbours(const Message& from, const Building& building) {
  if (from.per().empty())
    building.refuse(from, "per", "per is empty; expected a property, such as zone");
  return {parse_items(from, "tasks", from.tasks(), condition_of, building), from.per()};
}

placement::SpreadRule build_spread_rule(const scenario::SpreadRule& from,
                                        const Building& building) {
  placement::Neighbours counted = build_neighbours(from, building);
  return {.tasks = std::move(counted.tasks),
          .per = std::move(counted.per),
          .skew_max = from.has_skew_max() || from.has_tasks_max() ? from.skew_max() : 1,
          .tasks_max = from.tasks_max(),
          .places_min = from.places_min(),
          .honors_constraints = from.honors_constraints(),
          .honors_taints = from.honors_taints()};
}

placement::Preferences build_preferences(const scenario::Preferences& from,
                                         const Building& building) {
  placement::Preferences preferences{.default_spread = from.default_spread(),
                                     .assumed = from.assumed()};
  for (const auto& one : from.agents())
    preferences.agents.push_back(
        {parse_items(one, "all", one.all(), condition_of, building), one.weight()});
  for (const auto& one : from.neighbours()) {
    placement::Neighbours near = build_neighbours(one, building);
    const std::int64_t weight = one.weight();
    preferences.neighbours.push_back(
        {std::move(near.tasks), std::move(near.per), one.apart() ? -weight : weight});
  }
  for (const auto& one : from.spread()) {
    if (one.has_tasks_max() || one.places_min() > 1) {
      building.refuse(one, one.has_tasks_max() ? "tasks_max" : "places_min",
                      "a preference cannot set a limit; expected this rule under 'spread', not "
                      "under 'prefers'");
    }
    preferences.spread.push_back(build_spread_rule(one, building));
  }
  return preferences;
}

placement::Rules build_rule_set(const scenario::Rules& from, const Building& building) {
  placement::Rules rule_set{
      .name = from.name(),
      .labels = build_labels(from.labels()),
      .constraints = parse_items(from, "constraints", from.constraints(), condition_of, building),
      .any_of = build_any_of(from.any_of(), building),
      .tolerations = parse_items(from, "tolerations", from.tolerations(),
                                 placement::parse_toleration, building),
      .host_ports =
          parse_items(from, "host_ports", from.host_ports(), placement::parse_host_port, building),
      .every_agent = from.every_agent(),
      .preempts = from.preempts(),
      .replaced = from.replaced(),
      .prefers = build_preferences(from.prefers(), building),
      .why_not_replaced = from.why_not_replaced(),
      .replacement = from.replacement(),
      .keeps_agent = from.keeps_agent()};
  const Resources needs = parse_resources(rule_set.replacement).value_or(Resources());
  if (!needs.simple() || needs.gpus() > Quantity{} || !needs.ports().empty()) {
    building.refuse(from, "replacement",
                    "replacement is " + quote_input(rule_set.replacement) +
                        "; expected only cpus, mem and disk");
  }
  for (const auto& one : from.volumes())
    rule_set.volumes.push_back({build_any_of(one.any_of(), building)});
  for (const auto& one : from.affinity())
    rule_set.affinity.push_back(build_neighbours(one, building));
  for (const auto& one : from.anti_affinity())
    rule_set.anti_affinity.push_back(build_neighbours(one, building));
  for (const auto& one : from.spread()) rule_set.spread.push_back(build_spread_rule(one, building));
  return rule_set;
}

void check_rule_names(const scenario::Scenario& from, const Scenario& built,
                      const std::set<std::string_view>& names, const Building& building) {
  const auto check = [&](const google::protobuf::Message& at, const char* field,
                         const std::string& name) {
    if (name.empty() || building.findings.any() || names.contains(name)) return;
    building.refuse(
        at, field,
        "there is no rule set " + quote_input(name) +
            known_names(name, {names.begin(), names.end()}, "a rule set defined in 'rules'"));
  };
  for (const scenario::Framework& framework : from.frameworks()) {
    check(framework, "rules", framework.rules());
    check(framework.service().task(), "rules", framework.service().task().rules());
    check(framework.batch().task(), "rules", framework.batch().task().rules());
  }
  for (const scenario::Loss& loss : from.losses()) {
    for (const std::string& name : loss.rules()) check(loss, "rules", name);
  }
  int index = 0;
  for (const TraceSpec& trace : built.traces) {
    const std::string* last = nullptr;
    for (const TraceJob& job : trace.jobs) {
      if (last != nullptr && *last == job.rules) continue;
      last = &job.rules;
      index < from.traces_size() ? check(from.traces(index), "jobs", job.rules)
                                 : check(from, "frameworks", job.rules);
    }
    ++index;
  }
}

}  // namespace

placement::AgentProperties build_agent_settings(const scenario::AgentClass& from,
                                                const Building& building) {
  return {.labels = build_labels(from.labels()),
          .taints = parse_items(from, "taints", from.taints(), placement::parse_taint, building),
          .tasks_max = from.has_tasks_max() ? std::optional(from.tasks_max()) : std::nullopt,
          .cordoned = from.cordoned()};
}

void build_rules(const scenario::Scenario& from, const Building& building, Scenario& built) {
  std::set<std::string_view> names;
  built.rules.reserve(static_cast<std::size_t>(from.rules_size()));
  for (const scenario::Rules& one : from.rules()) {
    if (!names.insert(one.name()).second) {
      building.refuse(
          one, "name",
          "two rule sets have the name " + quote_input(one.name()) + "; expected unique names");
    }
    built.rules.push_back(build_rule_set(one, building));
  }
  for (const scenario::Budget& one : from.budgets()) {
    built.budgets.push_back({one.name(),
                             parse_items(one, "tasks", one.tasks(), condition_of, building),
                             one.away_max()});
  }
  check_rule_names(from, built, names, building);
}

}  // namespace meseta
