#include "testing/scenario_text.hpp"

#include <algorithm>
#include <initializer_list>
#include <ostream>
#include <utility>
#include <vector>

#include "backends/sim/checkers/liveness.hpp"
#include "engine/base/number_text.hpp"
#include "model/reader/external_section.hpp"
#include "model/scenario/fault_kinds.hpp"
#include "text/yaml_text.hpp"

namespace meseta::test {

namespace {

// Returns the longest time that a cluster with the default timeouts can take to recover.
Duration recovery_time() {
  meseta::Scenario defaults;
  defaults.frameworks.emplace_back();
  return liveness_bound(defaults);
}

YamlNode yaml_scalar(std::string text) {
  return {.kind = YamlNode::Kind::Scalar, .text = std::move(text)};
}

YamlNode yaml_time(Duration time) { return yaml_scalar(print_duration(time.ns)); }

YamlNode yaml_list(std::vector<YamlNode> items) {
  return {.kind = YamlNode::Kind::List, .items = std::move(items)};
}

YamlNode yaml_map(std::initializer_list<std::pair<const char*, YamlNode>> entries) {
  YamlNode map{.kind = YamlNode::Kind::Map};
  for (const auto& [key, value] : entries) map.entries.push_back({.key = key, .value = value});
  return map;
}

YamlNode yaml_of_framework(const Framework& framework, const std::string& policy) {
  YamlNode map = yaml_map({{"name", yaml_scalar(framework.name)},
                           {"policy", yaml_scalar(policy)},
                           {"failover_timeout", yaml_time(framework.failover_timeout)}});
  if (framework.checkpoint) map.entries.push_back({"checkpoint", {}, yaml_scalar("true")});
  if (framework.partition_aware) return map;
  std::vector<YamlNode> others;
  for (const char* const capability : {"REVOCABLE_RESOURCES", "SHARED_RESOURCES", "GPU_RESOURCES",
                                       "RESERVATION_REFINEMENT", "REGION_AWARE"}) {
    others.push_back(yaml_scalar(capability));
  }
  map.entries.push_back({"capabilities", {}, yaml_list(std::move(others))});
  return map;
}

}  // namespace

AgentClass agent_class_of(const Cluster& cluster) {
  return {.name = "agent", .count = cluster.agents, .resources = cluster.resources};
}

Duration first_check_time(const Scenario& scenario) {
  Duration time = scenario.duration;
  for (const Fault& fault : scenario.faults) {
    // For a fault that never heals, add the recovery time, because the cluster notices the fault
    // only after its timeouts have expired.
    const bool at_once = fault_kind(fault.kind).heals == FaultKind::Heals::AtOnce;
    time = std::max(time, fault.at + fault.heal.value_or(at_once ? Duration{} : recovery_time()));
  }
  return time;
}

std::string scenario_text(const Scenario& scenario, const std::string& policy) {
  const AgentClass agents = agent_class_of(scenario.cluster);
  std::vector<YamlNode> faults;
  faults.reserve(scenario.faults.size());
  for (const Fault& fault : scenario.faults) faults.push_back(yaml_of_fault(fault));
  std::vector<YamlNode> goals;
  goals.reserve(scenario.goals.size());
  for (const std::string& goal : scenario.goals) goals.push_back(yaml_scalar(goal));
  return yaml_text(yaml_map({
      {"name", yaml_scalar(scenario.framework.name)},
      {"seed", yaml_scalar(std::to_string(scenario.seed))},
      {"duration", yaml_time(first_check_time(scenario) + recovery_time())},
      {"cluster", yaml_list({yaml_map({{"name", yaml_scalar(agents.name)},
                                       {"count", yaml_scalar(std::to_string(agents.count))},
                                       {"resources", yaml_scalar(agents.resources)}})})},
      {"network", yaml_map({{"latency", yaml_time(scenario.cluster.latency)}})},
      {"policy", yaml_map({{"masters", yaml_scalar(std::to_string(scenario.cluster.masters))}})},
      {"frameworks", yaml_list({yaml_of_framework(scenario.framework, policy)})},
      {"faults", yaml_list(std::move(faults))},
      {"goals", yaml_list(std::move(goals))},
  }));
}

std::string fault_line(const Fault& fault) {
  std::string line = yaml_text(yaml_of_fault(fault));
  line.pop_back();
  return line;
}

std::string to_yaml(const Scenario& scenario) {
  const std::string& name = scenario.framework.name;
  return "# Replay this with `run FILE --all-checks`, in a program that calls add_policy(\"" +
         name + "\", ...).\n" + scenario_text(scenario, name);
}

std::ostream& operator<<(std::ostream& out, const Cluster& cluster) {
  return out << "{agents: " << cluster.agents << ", resources: " << cluster.resources
             << ", masters: " << cluster.masters
             << ", latency: " << print_duration(cluster.latency.ns) << "}";
}

std::ostream& operator<<(std::ostream& out, const Scenario& scenario) {
  return out << to_yaml(scenario);
}

}  // namespace meseta::test
