#include "planning/questions/agent_loss.hpp"

#include <algorithm>
#include <utility>

#include "planning/trials/trial.hpp"

namespace meseta::planning {

namespace {

// Returns how long a run must go on after a loss. The master must notice the loss, and an outage
// must have the time to exceed what the goals allow.
Duration time_to_judge_loss(const RunPlan& plan) {
  const PolicySpec& policy = plan.scenario.policy;
  Duration span = policy.agent_ping_timeout * (policy.max_agent_ping_timeouts + 1);
  for (const Goal& goal : plan.goals) {
    if (goal.path == "outage.longest" || goal.path == "outage.recovery")
      span = std::max(span, Duration{goal.bound});
  }
  return span + minutes(1);
}

Duration latest_loss_time(Duration length, Duration to_judge) {
  return std::max(length - to_judge, Duration{length.ns / 2});
}

// Steps of the golden ratio spread any range of seeds evenly over the run.
Duration loss_time_of_seed(std::uint64_t seed, Duration length, Duration to_judge) {
  constexpr std::uint64_t kParts = 1000;
  const auto part = static_cast<std::int64_t>((seed % kParts * 619 + 631) % kParts);
  const Duration first{length.ns / 20};
  const Duration range = latest_loss_time(length, to_judge) - first;
  return first + Duration{range.ns / static_cast<std::int64_t>(kParts) * part};
}

}  // namespace

RunPlan AgentLoss::added_to(RunPlan plan, std::uint64_t seed) const {
  Scenario& scenario = plan.scenario;
  const Duration to_judge = time_to_judge_loss(plan);
  FaultSpec fault{.kind = kind, .heal = heal};
  if (at) {
    fault.at = *at;
  } else if (scenario.duration) {
    fault.at = loss_time_of_seed(seed, *scenario.duration, to_judge);
  } else {
    fault.at = loss_time_of_seed(seed, run_trial(plan, seed).summary.simulated, to_judge);
  }
  if (scenario.duration) scenario.duration = std::max(*scenario.duration, fault.at + to_judge);

  std::uint32_t first = 0;
  for (const AgentClass& members : scenario.cluster) {
    const auto begin = std::ranges::lower_bound(agents, first);
    const auto end = std::ranges::lower_bound(agents, first + members.count);
    const bool whole_class = end - begin == members.count;
    for (auto agent = begin; agent != end; ++agent) {
      fault.agents = whole_class ? members.name : agent_name(members, *agent - first);
      scenario.faults.push_back(fault);
      if (whole_class) break;
    }
    first += members.count;
  }
  return plan;
}

std::string AgentLoss::timing_text() const {
  return (at ? "at " + to_text(*at) : "at another time with each seed") +
         (heal ? ", for " + to_text(*heal) : ", until the end of the run");
}

std::string AgentLoss::lengthening_note(const RunPlan& plan) const {
  const std::optional<Duration>& length = plan.scenario.duration;
  const Duration to_judge = time_to_judge_loss(plan);
  if (!length || at.value_or(latest_loss_time(*length, to_judge)) + to_judge <= *length) return "";
  return "The duration of " + to_text(*length) + " is too short to judge the goals, so each run " +
         "goes on for at least " + to_text(to_judge) + " after the agents are gone.";
}

}  // namespace meseta::planning
