#include "model/reader/external_section.hpp"

#include <utility>

#include "engine/base/number_text.hpp"
#include "model/reader/builders.hpp"
#include "model/scenario/external_kinds.hpp"
#include "model/scenario/fault_size.hpp"

namespace meseta {

namespace {

void add_unless_empty(YamlNode& map, const char* key, std::string_view text) {
  if (text.empty()) return;
  map.entries.push_back(
      {.key = key, .value = {.kind = YamlNode::Kind::Scalar, .text = std::string(text)}});
}

void add_target_and_extent(YamlNode& map, const FaultSpec& fault) {
  add_unless_empty(map, "domain", fault.domain);
  add_unless_empty(map, "agents", fault.agents);
  add_unless_empty(map, "framework", fault.framework);
  add_unless_empty(map, "master", fault.master);
  if (fault.heal) add_unless_empty(map, "for", print_duration(fault.heal->ns));
  add_unless_empty(map, "size", print_fault_size(fault_kind(fault.kind), fault.size));
}

std::string without_place(const Refusal& error) {
  const std::size_t colon = error.message.find(": ");
  return colon == std::string::npos ? error.message : error.message.substr(colon + 2);
}

}  // namespace

Result<ExternalFault> read_external_fault(std::string_view text, const Scenario& within) {
  const Sources sources{.file = "fault"};
  const auto root = parse_yaml(text, sources);
  if (!root) return refuse(without_place(root.error()));
  Findings findings(sources);
  Places places;
  scenario::ExternalFault message;
  read_part(*root, "the fault", message, places, findings);
  ExternalFault fault;
  if (!findings.any()) fault = build_external_fault(message, within, {places, findings});
  if (findings.any()) return refuse(without_place(*findings.error()));
  return fault;
}

YamlNode yaml_of_fault(const FaultSpec& fault) {
  YamlNode map{.kind = YamlNode::Kind::Map};
  add_unless_empty(map, "at", print_duration(fault.at.ns));
  add_unless_empty(map, "kind", fault_kind(fault.kind).name);
  add_target_and_extent(map, fault);
  return map;
}

YamlNode yaml_of_fault(const ExternalFault& fault) {
  YamlNode map{.kind = YamlNode::Kind::Map};
  add_unless_empty(map, "kind", kind_name(fault));
  const FaultTrigger& trigger = fault.trigger;
  const std::string delay = print_duration(trigger.delay.ns);
  if (trigger.on == FaultTrigger::On::Time) {
    add_unless_empty(map, "at", delay);
  } else {
    add_unless_empty(map, "after", trigger_name(trigger.on));
    if (trigger.number != 1) add_unless_empty(map, "number", std::to_string(trigger.number));
    if (trigger.delay != Duration{}) add_unless_empty(map, "delay", delay);
  }
  FaultSpec rest = fault.kind == ExternalFault::Kind::OfCluster ? fault.cluster : FaultSpec{};
  rest.heal = fault.heal;
  if (fault.targets_framework_agent) rest.agents = kItsAgent;
  add_target_and_extent(map, rest);
  return map;
}

std::optional<std::string> unused_external_warning(const Scenario& scenario) {
  if (scenario.external == ExternalSpec{}) return std::nullopt;
  return "left out the section 'external', which only `meseta serve` and "
         "`meseta check SCENARIO -- COMMAND` use";
}

}  // namespace meseta
