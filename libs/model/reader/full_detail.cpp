#include "model/reader/full_detail.hpp"

#include <map>
#include <memory>
#include <utility>
#include <variant>

#include "engine/resources/text_cursor.hpp"
#include "model/reader/cost_profile.hpp"
#include "model/scenario/fault_kinds.hpp"
#include "model/workload/custom_policies.hpp"

namespace meseta {

namespace {

std::optional<std::string> fault_needing_full_detail(const std::vector<FaultSpec>& faults) {
  for (std::size_t i = 0; i < faults.size(); ++i) {
    const FaultSpec& fault = faults[i];
    const bool of_agents = fault.master.empty() && fault.framework.empty();
    if (fault.kind == FaultSpec::Kind::Lose && of_agents) continue;
    const std::string_view name = fault_kinds()[static_cast<std::size_t>(fault.kind)].name;
    std::string text = "faults[" + std::to_string(i) + "] is " + std::string(name);
    if (!of_agents) text += fault.master.empty() ? " of a framework" : " of a master";
    return text + ", and the only supported fault is the loss of agents";
  }
  return std::nullopt;
}

// Returns true if the framework has a custom policy that makes its own scheduler calls. Such a
// policy can launch executors and task groups and use checks and volumes, so it needs full detail.
bool makes_own_calls(const FrameworkSpec& framework) {
  if (framework.policy.empty()) return false;
  std::map<std::string, std::string> given;
  for (const PolicyParameter& one : framework.parameters) given[one.name] = one.value;
  Parameters parameters(std::move(given));
  return std::holds_alternative<std::unique_ptr<SchedulerPolicy>>(
      make_policy_with(framework.policy, parameters));
}

}  // namespace

bool limits_sessions(const CostSpec& costs) {
  return !costs.master.empty() && costs.inbox_per_session_max < costs.inbox_max;
}

std::optional<std::string> needs_full_detail(const Scenario& scenario) {
  if (auto fault = fault_needing_full_detail(scenario.faults)) return fault;
  if (scenario.network.session_breaks_per_hour_milli > 0) {
    return "network.session_breaks_per_hour causes lost updates, which are not resent";
  }
  const CostSpec& costs = scenario.costs;
  if (costs.receive > Duration{} || !costs.handle.empty()) {
    return "costs.receive and costs.handle apply to messages that are not simulated at this level "
           "of detail";
  }
  if (!costs.master.empty() && costs.inbox_max < kLongestInbox) {
    return "costs.inbox_max causes lost updates, which are not resent";
  }
  if (scenario.policy.rate_limits != RateLimits{}) {
    return "policy.rate_limits counts acknowledgements, which are not simulated at this level of "
           "detail";
  }
  for (const FrameworkSpec& framework : scenario.frameworks) {
    if (framework.runs_services()) return "services and jobs need the agents' checks and volumes";
    if (!makes_own_calls(framework)) continue;
    return "the policy " + quote_input(framework.policy) + " of framework " +
           quote_input(framework.name) + " may use any feature of the agents";
  }
  return std::nullopt;
}

}  // namespace meseta
