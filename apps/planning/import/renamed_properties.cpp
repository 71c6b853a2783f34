#include "planning/import/renamed_properties.hpp"

#include <memory>
#include <set>

#include "model/workload/agent_classes.hpp"
#include "placement/matcher.hpp"
#include "planning/import/agent_conditions.hpp"
#include "text/page_values.hpp"
#include "text/re2_matchers.hpp"

namespace meseta::planning {

namespace {

// Returns the value that placement::RuleIndex::property() will return for this agent and property.
std::optional<std::string> agent_property(const SnapshotAgent& agent, const std::string& name) {
  for (const placement::Label& label : agent.terms.labels) {
    if (label.name == name) return label.value == placement::kOwnName ? agent.name : label.value;
  }
  if (name == "hostname") return agent.name;
  if (name == AgentClasses::kModelAttribute && !agent.gpu_model.empty()) return agent.gpu_model;
  if (!agent.domain.empty() && (name == "domain" || name == "region" || name == "zone")) {
    AgentInfo info;
    info.domain = Text(join_texts(agent.domain, "/"));
    if (auto part = placement::property_of(info, name)) return part;
  }
  const auto found = agent.attributes.find(name);
  return found == agent.attributes.end() ? std::nullopt : std::optional(found->second);
}

// Maps each old value of a property to its new values. There can be several, because agents that
// had the same name have been given different names.
using NewValues = std::map<std::string, std::set<std::string>, std::less<>>;

void list_new_values(placement::Condition& condition, const NewValues& values,
                     placement::Matcher& matcher) {
  using Test = placement::Condition::Kind;
  if (condition.kind == Test::Exists) return;
  std::vector<std::string> listed;
  if (condition.kind == Test::Equals || condition.kind == Test::In) {
    for (const std::string_view old : placement::values_of(condition)) {
      const auto found = values.find(old);
      if (found != values.end())
        listed.insert(listed.end(), found->second.begin(), found->second.end());
    }
  } else {
    for (const auto& [old, fresh] : values) {
      if (matcher.holds_for(condition, &old) != condition.negated)
        listed.insert(listed.end(), fresh.begin(), fresh.end());
    }
  }
  condition.kind = listed.size() > 1 ? Test::In : Test::Equals;
  // No name begins with an underscore, so `_none` matches no agent.
  condition.text = listed.empty() ? "_none" : join_texts(listed, ",");
}

}  // namespace

void follow_renamed_properties(ClusterSnapshot& snapshot, const std::vector<SnapshotAgent>& before,
                               const std::map<std::string, std::string>& names, bool anonymous) {
  std::map<std::string, NewValues> changed;
  for (const auto& [name, new_name] : names) {
    NewValues values;
    bool differs = anonymous;
    for (std::size_t i = 0; i < before.size(); ++i) {
      const auto old = agent_property(before[i], name);
      const auto fresh = agent_property(snapshot.agents[i], new_name);
      if (old && fresh) values[*old].insert(*fresh);
      differs = differs || old != fresh;
    }
    if (differs) changed[name] = std::move(values);
  }
  placement::Matcher matcher(std::make_shared<Re2Matchers>());
  for (placement::Rules& set : snapshot.rules) {
    each_agent_condition(set, [&](placement::Condition& condition) {
      const auto found = changed.find(condition.property);
      if (found != changed.end()) list_new_values(condition, found->second, matcher);
      condition.property = names.at(condition.property);
    });
    each_place_rule(set, [&](auto& rule) { rule.per = names.at(rule.per); });
  }
}

}  // namespace meseta::planning
