// This file builds the `external` section of a scenario.
#include <algorithm>
#include <string>
#include <vector>

#include "engine/base/number_text.hpp"
#include "engine/resources/text_cursor.hpp"
#include "model/reader/builders.hpp"
#include "model/reader/external_section.hpp"
#include "model/scenario/external_kinds.hpp"
#include "model/scenario/fault_kinds.hpp"
#include "text/known_names.hpp"

namespace meseta {

namespace {

constexpr const char* kKeysOfClusterFaults[] = {"domain", "agents", "framework", "master", "size"};

std::string in_capitals(std::string name) {
  for (char& c : name) c = static_cast<char>(c >= 'a' && c <= 'z' ? c - 'a' + 'A' : c);
  return name;
}

std::string checked_pattern(const scenario::TaskRule& from, const std::string& key,
                            const std::string& pattern, const Building& building) {
  if (!building.places.given(from, key)) return {};
  const auto compiled = Re2Matchers(kTaskPatternLimits).compile(pattern);
  if (pattern.empty() || !compiled) {
    building.refuse(from, key,
                    key + " is " + quote_input(pattern) +
                        (compiled ? "" : " (" + compiled.error().message + ")") +
                        "; expected a regular expression, such as 'web-.*'");
  } else if (pattern.ends_with("-*") || pattern.ends_with("_*") || pattern.ends_with("=*") ||
             pattern.ends_with(" *")) {
    building.findings.warn(
        building.places.of(from, key),
        key + " is the regular expression " + quote_input(pattern) +
            ", in which * repeats the preceding character; expected .* to match any text");
  }
  return pattern;
}

std::vector<ExecutorSends> build_sends(const scenario::TaskRule& rule, const Building& building) {
  constexpr TaskState kStates[] = {TaskState::Starting, TaskState::Running, TaskState::Killing,
                                   TaskState::Finished, TaskState::Failed,  TaskState::Killed};
  std::vector<ExecutorSends> all;
  for (const scenario::ExecutorSends& from : rule.sends()) {
    const std::string name = in_capitals(from.state());
    const auto* const state = std::ranges::find_if(kStates, [&](TaskState one) {
      return to_string(one) == name || to_string(one) == "TASK_" + name;
    });
    if (state == std::end(kStates)) {
      building.refuse(from, "state",
                      "state is " + quote_input(from.state()) +
                          "; expected TASK_STARTING, TASK_RUNNING, TASK_KILLING, TASK_FINISHED, "
                          "TASK_FAILED or TASK_KILLED");
      continue;
    }
    if (std::ranges::count(all, *state, &ExecutorSends::state) > 0) {
      building.refuse(from, "state",
                      "an earlier item has " + name + " too; expected one item for each state");
    }
    all.push_back({.state = *state,
                   .data = from.data(),
                   .message = from.message(),
                   .framework_message = from.framework_message()});
    for (const scenario::Variable& label : from.labels())
      all.back().labels.emplace_back(label.name(), label.value());
  }
  return all;
}

TaskRule build_task_rule(const scenario::TaskRule& from, const Building& building) {
  TaskRule rule{.name = checked_pattern(from, "name", from.name(), building),
                .label = checked_pattern(from, "label", from.label(), building),
                .command = checked_pattern(from, "command", from.command(), building),
                .failures_per_million = from.fail(),
                .unhealthy_per_million = from.unhealthy(),
                .sends = build_sends(from, building)};
  if (from.has_start()) rule.start = build_distribution(from.start(), building);
  if (from.has_duration()) rule.duration = build_distribution(from.duration(), building);
  if (!from.has_unhealthy_after()) return rule;
  rule.unhealthy_after = build_distribution(from.unhealthy_after(), building);
  if (!building.places.given(from, "unhealthy")) {
    building.refuse(from, "unhealthy_after",
                    "unhealthy_after has no effect without the key 'unhealthy'; expected "
                    "'unhealthy' with a probability such as 100%");
  }
  return rule;
}

// Returns true if the rule `earlier` is certain to match every task that the rule `later` matches.
bool shadows_rule(const TaskRule& earlier, const TaskRule& later) {
  const auto covers = [&](std::string TaskRule::*pattern) {
    return (earlier.*pattern).empty() || earlier.*pattern == later.*pattern;
  };
  return covers(&TaskRule::name) && covers(&TaskRule::label) && covers(&TaskRule::command);
}

// Returns the list of triggers that a fault of this `kind` can follow, for an error message. `kind`
// is null for a cluster fault, which can follow any trigger.
std::string triggers_text(const ExternalKind* kind) {
  std::string words;
  for (const std::string_view name : trigger_names()) {
    if (kind != nullptr && !kind->allows_trigger(*find_trigger(name))) continue;
    words.append(words.empty() ? "" : ", ").append(name);
  }
  return words.find(',') == std::string::npos ? words : "one of " + words;
}

FaultTrigger build_trigger(const scenario::ExternalFault& from, const ExternalKind* kind,
                           const Building& building) {
  if (from.after().empty()) {
    for (const std::string key : {"number", "delay"}) {
      if (!building.places.given(from, key)) continue;
      building.refuse(from, key,
                      "'" + key + "' needs 'after'; expected after: " + triggers_text(kind));
    }
    return {.delay = nanoseconds(from.at())};
  }
  if (from.has_at()) {
    building.refuse(from, "at", "the fault has 'at' and 'after'; expected only one of them");
  }
  const auto on = find_trigger(in_capitals(from.after()));
  if (!on || (kind != nullptr && !kind->allows_trigger(*on))) {
    building.refuse(from, "after",
                    "after is " + quote_input(from.after()) + "; expected " + triggers_text(kind) +
                        " for a fault of kind '" + from.kind() + "'" +
                        (parse_duration(from.after()) ? ", or at: " + from.after() : ""));
    return {};
  }
  return {.on = *on, .number = from.number(), .delay = nanoseconds(from.delay())};
}

// Sets `fault.cluster` for an external fault whose kind is a cluster fault. Such a fault has the
// same rules as an item of the scenario's `faults`, so it is converted to such an item and checked
// by build_fault().
void build_cluster_part(const scenario::ExternalFault& from, const Scenario& within,
                        const Building& building, ExternalFault& fault) {
  fault.targets_framework_agent = from.agents() == kItsAgent && !within.cluster.empty();
  const auto matches = [](const AgentClass& agents) {
    return agents.name == kItsAgent || find_agent(agents, std::string(kItsAgent));
  };
  if (fault.targets_framework_agent &&
      std::any_of(within.cluster.begin(), within.cluster.end(), matches)) {
    building.refuse(from, "agents",
                    "'its' means the agent of the framework's latest task, but 'its' is also used "
                    "as a name in 'cluster'; expected a different name there");
  }
  scenario::Fault plain;
  plain.set_kind(from.kind());
  plain.set_domain(from.domain());
  plain.set_agents(fault.targets_framework_agent ? within.cluster.front().name : from.agents());
  plain.set_framework(from.framework());
  plain.set_master(from.master());
  plain.set_size(from.size());
  if (from.has_for_()) plain.set_for_(from.for_());
  Places places;
  places.set(plain, building.places.of(from));
  places.set(plain, "for", building.places.of(from, "for"));
  for (const char* key : kKeysOfClusterFaults)
    places.set(plain, key, building.places.of(from, key));
  fault.cluster = build_fault(plain, within, {places, building.findings});
  fault.cluster.heal.reset();
  if (fault.targets_framework_agent) fault.cluster.agents.clear();
}

std::vector<std::string> names_of_all_kinds() {
  std::vector<std::string> names;
  for (const ExternalKind& kind : external_kinds()) names.emplace_back(kind.name);
  for (const FaultKind& kind : fault_kinds()) names.emplace_back(kind.name);
  return names;
}

}  // namespace

ExternalFault build_external_fault(const scenario::ExternalFault& from, const Scenario& within,
                                   const Building& building) {
  ExternalFault fault;
  const ExternalKind* const kind = find_external_kind(from.kind());
  if (kind != nullptr) {
    fault.kind = kind->kind;
    for (const char* key : kKeysOfClusterFaults) {
      if (!building.places.given(from, key)) continue;
      building.refuse(from, key,
                      "a fault of kind '" + from.kind() + "' takes no target or size; expected '" +
                          key + "' to be omitted");
    }
  } else if (find_fault_kind(from.kind()) != nullptr) {
    build_cluster_part(from, within, building, fault);
  } else {
    building.refuse(from, "kind",
                    "there is no fault of kind " + quote_input(from.kind()) +
                        known_names(from.kind(), names_of_all_kinds(), "a kind"));
  }
  fault.trigger = build_trigger(from, kind, building);
  if (from.has_for_()) fault.heal = nanoseconds(from.for_());
  return fault;
}

ExternalSpec build_external(const scenario::External& from, const Scenario& within,
                            const Building& building) {
  ExternalSpec spec{.real_addresses = from.real_addresses(),
                    .real_executors = from.real_executors(),
                    .wanted_tasks = from.wants()};
  for (const scenario::TaskRule& one : from.tasks()) {
    const TaskRule rule = build_task_rule(one, building);
    if (std::any_of(spec.tasks.begin(), spec.tasks.end(),
                    [&](const TaskRule& earlier) { return shadows_rule(earlier, rule); })) {
      building.findings.warn(building.places.of(one),
                             "an earlier rule already matches every task that this rule matches; "
                             "expected the more specific rule first");
    }
    if (spec.real_executors && !rule.sends.empty()) {
      building.refuse(one, "sends",
                      "with real_executors, the executors decide what they send; expected only "
                      "one of the two keys");
    }
    spec.tasks.push_back(rule);
  }
  for (const scenario::ExternalFault& one : from.faults()) {
    spec.faults.push_back(build_external_fault(one, within, building));
    if (one.has_at() || !one.after().empty()) continue;
    building.refuse(one, {},
                    "the fault has no time; expected at: a duration such as 1m, or after: " +
                        triggers_text(find_external_kind(one.kind())));
  }
  return spec;
}

}  // namespace meseta
