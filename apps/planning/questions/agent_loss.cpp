#include "planning/questions/agent_loss.hpp"

#include <algorithm>
#include <utility>

#include "planning/questions/simulated_state.hpp"
#include "planning/trials/trial.hpp"

namespace meseta::planning {

namespace {

bool bounds_a_wait_or_outage(const Goal& goal) {
  const std::string& path = goal.path;
  return goal.op <= Goal::Op::LessEqual &&
         (path == "outage.longest" || path == "outage.recovery" || path.starts_with("waiting.") ||
          path.starts_with("job_waiting.") || path.starts_with("launch_latency."));
}

// Returns how long a run must continue after agents are lost. The master must first notice the
// loss. After that, there must be enough time for a wait or an outage to exceed the limit that a
// goal sets.
Duration time_to_judge_loss(const RunPlan& plan) {
  Duration allowed;
  for (const Goal& goal : plan.goals) {
    if (bounds_a_wait_or_outage(goal)) allowed = std::max(allowed, Duration{goal.bound});
  }
  return time_to_notice_loss(plan.scenario) + std::min(allowed, days(3650)) + minutes(1);
}

Duration latest_loss_time(Duration length, Duration to_judge) {
  return std::max(length - to_judge, Duration{length.ns / 2});
}

Duration loss_time_of_seed(const RunPlan& plan, std::uint64_t seed, Duration to_judge) {
  if (seed % 2 == 1) {
    // An error is ignored here. If this run violates an invariant, the later run with the loss
    // reports the violation.
    if (const auto peak = simulated_state(plan, seed, std::nullopt)) return peak->at;
  }
  const Duration length =
      plan.scenario.duration ? *plan.scenario.duration : run_trial(plan, seed).summary.simulated;
  // The factor 619 / 1000 approximates the golden ratio's 0.618, which spreads any range of seeds
  // evenly over the run.
  constexpr std::uint64_t kParts = 1000;
  const auto part = static_cast<std::int64_t>(seed / 2 % kParts * 619 % kParts);
  const Duration first{length.ns / 20};
  const Duration range = latest_loss_time(length, to_judge) - first;
  return first + Duration{range.ns / static_cast<std::int64_t>(kParts) * part};
}

}  // namespace

Duration time_to_notice_loss(const Scenario& scenario) {
  return scenario.policy.agent_ping_timeout * (scenario.policy.max_agent_ping_timeouts + 1);
}

RunPlan AgentLoss::added_to(RunPlan plan, std::uint64_t seed) const {
  Scenario& scenario = plan.scenario;
  const Duration to_judge = time_to_judge_loss(plan);
  FaultSpec fault{.kind = kind, .at = at ? *at : loss_time_of_seed(plan, seed, to_judge)};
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
  return (at ? "at " + to_text(*at) : "at peak load and at other times") +
         ", until the end of the run";
}

std::string AgentLoss::lengthening_note(const RunPlan& plan) const {
  const std::optional<Duration>& length = plan.scenario.duration;
  const Duration to_judge = time_to_judge_loss(plan);
  if (!length || at.value_or(latest_loss_time(*length, to_judge)) + to_judge <= *length) return "";
  return "The duration of " + to_text(*length) + " is too short to judge the goals, so each run " +
         "continues for at least " + to_text(to_judge) + " after the agents are gone.";
}

}  // namespace meseta::planning
