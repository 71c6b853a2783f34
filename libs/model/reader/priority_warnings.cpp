#include "model/reader/priority_warnings.hpp"

#include <algorithm>
#include <optional>
#include <string>

#include "engine/resources/role.hpp"
#include "engine/resources/text_cursor.hpp"
#include "model/scenario/priorities.hpp"

namespace meseta {

namespace {

// Returns true if the framework may send demands that cause preemption. The services scheduler and
// custom policies with their own tasks are assumed to do so, because their demands are not known
// here.
bool may_demand(const FrameworkSpec& framework) {
  return framework.count > 0 &&
         (can_preempt(framework) || (!framework.service && !framework.batch && !framework.trace));
}

void warn_of_high_priorities(const scenario::Framework& from, const FrameworkSpec& framework,
                             const Scenario& built, const Building& building) {
  const auto look = [&](std::optional<Priority> priority, const google::protobuf::Message& at,
                        const char* field) {
    if (!priority) return;
    const Priority highest = priorities_of_role(built.policy, framework.role).highest;
    if (*priority <= highest) return;
    building.findings.warn(building.places.of(at, field),
                           "priority " + std::to_string(*priority) + " is capped at " +
                               std::to_string(highest) + ", the highest allowed for the role " +
                               quote_input(framework.role) + "; " +
                               (framework.role == "*" ? "use a role with" : "raise its") +
                               " priority_max in policy.quotas");
  };
  look(framework.priority, from, "priority");
  if (framework.service) look(framework.service->task.priority, from.service().task(), "priority");
  if (framework.batch) look(framework.batch->task.priority, from.batch().task(), "priority");
  if (!framework.trace) return;
  std::optional<Priority> recorded;
  for (const std::uint32_t job : framework.trace->jobs) {
    recorded = std::max(recorded, built.traces[framework.trace->trace].jobs[job].priority);
  }
  look(recorded, from, "trace");
}

// Returns true if the framework starts parallel jobs, cannot preempt, and has a role with a quota
// limit. Such a framework requests resources for all its jobs at once, and then returns most of
// them.
bool asks_for_too_much(const FrameworkSpec& framework, const PolicySpec& policy) {
  if (!framework.trace || framework.trace->start == TraceLoad::Start::Apart ||
      can_preempt(framework))
    return false;
  return std::ranges::any_of(policy.quotas, [&](const QuotaConfig& quota) {
    return !quota.limits.empty() &&
           (quota.role.view() == framework.role || is_ancestor(quota.role.view(), framework.role));
  });
}

void warn_of_loan(const scenario::Policy::Quota& quota, const Scenario& built,
                  const Building& building) {
  const auto warn = [&](const std::string& what) {
    building.findings.warn(building.places.of(quota, "lend"),
                           "the role " + quote_input(quota.role()) + what);
  };
  bool demanded = false;
  for (const FrameworkSpec& framework : built.frameworks) {
    const bool owner = framework.role == quota.role() || is_ancestor(quota.role(), framework.role);
    if (framework.count == 0 || (!owner && !framework.runs_services())) continue;
    if (asks_for_too_much(framework, built.policy)) {
      return building.refuse(
          quota, "lend",
          "with a quota limit, the parallel jobs of framework " + quote_input(framework.name) +
              " would take back loans that they cannot use; expected either `start: fcfs` with "
              "`offers: on_demand`, or a quota without a limit");
    }
    if (!may_demand(framework)) {
      warn(" lends nothing while framework " + quote_input(framework.name) +
           " accepts offers, and loans are never taken back for that framework; taking back loans "
           "requires " +
           (framework.on_demand ? "`start: fcfs` or `start: apart`" : "`offers: on_demand`"));
    }
    demanded = true;
  }
  if (!demanded) warn(" has no framework, so its loans are never taken back");
}

}  // namespace

void warn_of_priorities(const scenario::Scenario& from, const Scenario& built,
                        const Building& building) {
  const bool preemption = built.policy.preemption.enabled;
  bool asked = false;
  auto framework = built.frameworks.begin();
  for (const scenario::Framework& given : from.frameworks()) {
    warn_of_high_priorities(given, *framework, built, building);
    if (preemption && framework->on_demand && !can_preempt(*framework)) {
      asked = true;
      building.findings.warn(building.places.of(given, "offers"),
                             "jobs with `start: easy` never preempt tasks; preemption requires "
                             "`start: fcfs` or `start: apart`");
    }
    ++framework;
  }
  if (!preemption) return;
  if (!asked && std::none_of(built.frameworks.begin(), built.frameworks.end(), may_demand)) {
    building.findings.warn(building.places.of(from.policy(), "preemption"),
                           "no task is preempted, because no framework has offers: on_demand");
  }
  for (const scenario::Policy::Quota& quota : from.policy().quotas()) {
    if (quota.lend()) warn_of_loan(quota, built, building);
  }
}

}  // namespace meseta
