#include "planning/answers/state_source.hpp"

#include <algorithm>
#include <unordered_set>

#include "engine/base/number_text.hpp"
#include "planning/questions/agent_selection.hpp"
#include "planning/questions/estimate.hpp"
#include "planning/questions/quota_books.hpp"
#include "planning/questions/recorded_state.hpp"
#include "planning/questions/simulated_state.hpp"
#include "text/flag_value.hpp"
#include "text/readable.hpp"

namespace meseta::planning {

StateFacts StateFacts::of(const ClusterState& state) {
  const auto up = std::ranges::count(state.agents, true, &ClusterState::Host::up);
  return {state.at, static_cast<std::uint64_t>(up), state.tasks.size(), state.waiting,
          state.overcommitted};
}

Result<StateSource> StateSource::of(const Question& question,
                                    const std::optional<std::string>& at) {
  const Scenario& scenario = question.plan.scenario;
  StateSource source(question);
  source.recorded_ = !at && has_recorded_state(scenario);
  if (at && at != "peak") {
    const Duration last = scenario.duration.value_or(days(3650));
    const auto ns = parse_duration(*at);
    if (!ns || *ns > last.ns) {
      return invalid_value("--at", *at,
                           "peak, or a time from 0s to " + print_duration(last.ns) +
                               (scenario.duration ? ", the duration of the scenario" : ""));
    }
    source.at_ = Duration{*ns};
  }
  return source;
}

Result<ClusterState> StateSource::state(std::uint64_t seed) const {
  if (!question_->plan.scenario.policy.teams.empty()) {
    return refuse(
        "policy.teams: this command does not apply team limits when it places tasks; remove the "
        "teams, or use `meseta run` or `meseta sweep`");
  }
  if (recorded_) return recorded_state(question_->plan.scenario);
  return simulated_state(question_->plan, seed, at_);
}

std::string unrecorded_note(const Scenario& scenario, const std::string& remedy) {
  const std::vector<std::string> others = unrecorded_frameworks(scenario);
  if (others.empty()) return "";
  return "The recorded state has no tasks of the framework " + others.front() +
         (others.size() > 1 ? " and of " + counted(others.size() - 1, "other") : "") + ". Add " +
         remedy + " to simulate them.";
}

void add_loss_of_missing_agents(const Scenario& scenario, Answer& answer) {
  std::unordered_set<std::string> present;
  for (const AgentClass& agents : scenario.cluster) {
    for (std::uint32_t i = 0; i < agents.count; ++i) present.insert(agent_name(agents, i));
  }
  std::unordered_set<std::string> missing;
  std::uint64_t tasks = 0;
  for (const FrameworkSpec& spec : scenario.frameworks) {
    if (!spec.trace || spec.count == 0) continue;
    for (const std::uint32_t index : spec.trace->jobs) {
      const TraceJob& job = scenario.traces[spec.trace->trace].jobs[index];
      if (job.agent.empty() || job.submit != Duration{} || present.contains(job.agent)) continue;
      missing.insert(job.agent);
      tasks += job.tasks;
    }
  }
  if (tasks == 0) return;
  answer.losses.push_back({"capacity for tasks whose recorded agent is not in the scenario", tasks,
                           missing.size(), ImportLoss::ErrorDirection::Optimistic});
}

void add_preemption_notes(const Scenario& scenario, Answer& answer, bool preempts) {
  if (!scenario.policy.preemption.enabled) return;
  if (!preempts && scenario.imported_from == "kubernetes") {
    answer.notes.emplace_back("The plan needs no preemption.");
  } else if (!preempts) {
    answer.notes.emplace_back(
        "Tasks are placed without policy.preemption: no task is preempted for a higher priority or "
        "to return a loan.");
  }
  const std::vector<Text> lending = lending_roles(scenario);
  std::vector<Text> keeping;
  for (const QuotaConfig& quota : scenario.policy.quotas) {
    if (quota.lend && std::ranges::count(lending, quota.role) == 0) keeping.push_back(quota.role);
  }
  const auto add = [&](const std::vector<Text>& roles, const char* what) {
    if (roles.empty()) return;
    answer.notes.push_back(
        "The unused guarantee of the role " + roles.front().str() +
        (roles.size() > 1 ? " and of " + counted(roles.size() - 1, "other") : "") + what);
  };
  add(lending, " is lent, and counts as free capacity. Tasks that borrow it can be preempted.");
  add(keeping,
      " is treated as not lent, because lending requires `offers: on_demand` in every framework of "
      "the role.");
}

void StateSource::describe(Answer& answer, Method method) const {
  const Scenario& scenario = question_->plan.scenario;
  const auto figure = [this](std::uint64_t StateFacts::*field) {
    return Estimate::of(facts_, [field](const StateFacts& one) { return one.*field; });
  };
  const std::string content = figure(&StateFacts::running).words("task") + " on " +
                              figure(&StateFacts::agents).words("agent");
  answer.simulated = !recorded_;
  if (recorded_) {
    answer.certainty = std::string(method.exact ? "Exact" : "Computed") +
                       " for the recorded state, with " + content + ".";
    const std::string note = unrecorded_note(scenario, "--at peak");
    if (!note.empty()) answer.notes.push_back(note);
  } else {
    const auto [first, last] = std::ranges::minmax(facts_, {}, &StateFacts::at);
    std::string when = to_text(first.at);
    if (to_text(last.at) != when) when += " to " + to_text(last.at);
    answer.certainty = "Simulated " +
                       (at_ ? "until " + when : "without faults until the peak, after " + when) +
                       ", with " + content + ".";
    if (facts_.size() > 1) {
      answer.certainty += " Figures are means of " + counted(facts_.size(), "seed") +
                          ", ± their 95 % confidence interval. Without ±, all seeds agree.";
    } else if (method.takes_seeds) {
      answer.certainty += " One seed gives no confidence interval; use more --seeds.";
    }
  }
  add_preemption_notes(scenario, answer, method.preempts);
  if (const Estimate waiting = figure(&StateFacts::waiting);
      waiting.max > 0 && !method.places_waiting) {
    answer.notes.push_back("No capacity is kept for " + waiting.words("waiting task") + ".");
    if (recorded_) add_loss_of_missing_agents(scenario, answer);
  }
  if (const std::uint64_t tasks = facts_.front().overcommitted; tasks > 0) {
    answer.notes.push_back("The agents have too few resources for " +
                           counted(tasks, "recorded task") +
                           ". Resources that are overcommitted count as full.");
  }
  if (figure(&StateFacts::agents).min < agent_count(scenario)) {
    answer.notes.emplace_back("Agents that are down or disconnected at that time are not counted.");
  }
}

void StateSource::write(JsonWriter& json) const {
  json.key("state").open_object();
  json.key("source").text(recorded_ ? "recorded" : at_ ? "time" : "peak");
  Estimate::of(facts_, [](const StateFacts& one) {
    return static_cast<double>(one.at.ns) / 1e9;
  }).write(json.key("at_seconds"));
  for (const auto& [key, field] : {std::pair{"agents", &StateFacts::agents},
                                   {"running", &StateFacts::running},
                                   {"waiting", &StateFacts::waiting},
                                   {"overcommitted", &StateFacts::overcommitted}}) {
    Estimate::of(facts_, std::mem_fn(field)).write(json.key(key));
  }
  json.close();
}

}  // namespace meseta::planning
