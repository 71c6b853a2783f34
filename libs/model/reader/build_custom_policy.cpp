#include "model/reader/build_custom_policy.hpp"

#include <algorithm>
#include <map>
#include <memory>
#include <string>
#include <variant>

#include "engine/resources/text_cursor.hpp"
#include "model/workload/custom_policies.hpp"
#include "text/known_names.hpp"

namespace meseta {

namespace {

void check_policy_parameters(const scenario::Framework& from, const Parameters& read,
                             const Building& building) {
  const std::vector<std::string>& known = read.known();
  const auto& problem = read.problem();
  for (const scenario::Parameter& given : from.parameters()) {
    if (std::find(known.begin(), known.end(), given.name()) == known.end()) {
      building.refuse(given, {},
                      "policy " + quote_input(from.policy()) + " has no parameter " +
                          quote_input(given.name()) + known_names(given.name(), known, "none"));
    } else if (problem && problem->name == given.name()) {
      building.refuse(given, {}, problem->message);
    }
  }
  if (problem) building.refuse(from, "parameters", problem->message);
}

void check_policy_load(const scenario::Framework& from, const CustomPolicy& policy,
                       const Building& building, FrameworkSpec& spec) {
  const std::string name = "policy " + quote_input(from.policy());
  const bool has_load = spec.service || spec.batch || spec.trace;
  const std::string start = from.has_trace() ? "start" : "stages_start";
  const auto refuse_start = [&](const std::string& why) {
    from.has_trace() ? building.refuse(from.trace(), start, why)
                     : building.refuse(from, start, why);
  };
  if (std::holds_alternative<std::unique_ptr<SchedulerPolicy>>(policy)) {
    if (spec.grace > Duration{} || spec.away_max > 0) {
      const char* const field = spec.away_max > 0 ? "away_max" : "grace";
      building.refuse(from, field,
                      name + " defines its own tasks; expected " + field + " to be omitted");
    }
    if (!has_load) return;
    building.refuse(
        from, "policy",
        name + " creates its own tasks; expected service, batch and trace to be omitted");
  } else if (std::holds_alternative<std::unique_ptr<TaskPolicy>>(policy)) {
    if (!has_load) {
      building.refuse(from, "policy",
                      name + " has no tasks to place; expected one of service, batch, trace");
    } else if (spec.trace && spec.trace->start != TraceLoad::Start::Apart) {
      refuse_start(name + " places single tasks, not whole jobs; expected " + start + ": apart");
    }
  } else if (!spec.trace) {
    building.refuse(from, "policy", name + " has no jobs to order; expected a trace");
  } else if (from.trace().start() == scenario::TracePart::APART ||
             from.stages_start() == scenario::TracePart::APART) {
    refuse_start(start + " is 'apart', but " + name + " orders whole jobs; expected easy or fcfs");
  } else if (spec.trace->start == TraceLoad::Start::Apart) {
    spec.trace->start = TraceLoad::Start::Easy;
  }
}

}  // namespace

void build_custom_policy(const scenario::Framework& from, const Building& building,
                         FrameworkSpec& spec) {
  if (from.policy().empty()) {
    if (from.parameters().empty()) return;
    return building.refuse(from, "parameters", "parameters is given without policy; expected both");
  }
  spec.policy = from.policy();
  std::map<std::string, std::string> given;
  for (const scenario::Parameter& one : from.parameters()) given[one.name()] = one.value();
  for (const auto& [name, value] : given) spec.parameters.push_back({name, value});
  Parameters parameters(given);
  const CustomPolicy policy = make_policy_with(from.policy(), parameters);
  if (std::holds_alternative<std::monostate>(policy)) {
    return building.refuse(
        from, "policy",
        "this program has no policy " + quote_input(from.policy()) +
            known_names(from.policy(), custom_policies(), "service, batch or trace"));
  }
  check_policy_parameters(from, parameters, building);
  check_policy_load(from, policy, building, spec);
}

}  // namespace meseta
