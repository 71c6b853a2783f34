// `meseta plan drain` shows what happens if the given agents are removed.

#include <algorithm>

#include "cli/plan/plan_commands.hpp"
#include "cli/plan/print_answer.hpp"
#include "cli/plan/question_flags.hpp"
#include "engine/base/try.hpp"
#include "planning/answers/drain_answer.hpp"
#include "planning/questions/agent_selection.hpp"

namespace meseta::cli {

namespace {

Result<std::vector<bool>> read_drained_agents(const Flags& flags, const Scenario& scenario) {
  auto removed = planning::agents_matching(scenario, listed_values(flags, "agents"),
                                           listed_values(flags, "domain"));
  if (removed && std::ranges::count(*removed, true) == 0) {
    return refuse("missing agents to remove; expected --agents or --domain");
  }
  if (removed && std::ranges::count(*removed, false) == 0) {
    return refuse("all agents would be removed; keep at least one agent");
  }
  return removed;
}

Result<planning::RenderedAnswer> ask_drain(const Flags& flags) {
  const auto question = read_question(*plan_drain_command().line, flags);
  TRY(question);
  const auto removed = read_drained_agents(flags, question->plan.scenario);
  TRY(removed);
  const auto source = planning::StateSource::read(*question, flags);
  TRY(source);
  return planning::answer_drain(*question, *source,
                                {.removed = *removed, .skip_goals = flags.has("skip-goals")});
}

}  // namespace

Command plan_drain_command() {
  static const CommandLine kLine = with_question_flags(
      {.command = "plan drain",
       .summary = "Show what happens if some agents are removed.",
       .about =
           "No cluster is changed. The exit status is 1 if a task cannot be evicted, cannot be "
           "placed or is not replaced, or if a goal is missed in a run that drains the agents.",
       .flags =
           {{.name = "agents",
             .value = "A,B",
             .help =
                 "Agents to remove: names of agents or classes. The wildcards * and ? are allowed.",
             .repeatable = true},
            {.name = "domain",
             .value = "A,B",
             .help = "Domains to remove, with all domains below them.",
             .repeatable = true},
            planning::StateSource::flag(),
            goal_flag(),
            {.name = "skip-goals",
             .help = "Skip the simulation that checks the scenario's goals."}}},
      "1..10");
  return {Purpose::Simulate, &kLine,
          [](const Flags& flags) { return print_answer(ask_drain(flags)); }};
}

}  // namespace meseta::cli
