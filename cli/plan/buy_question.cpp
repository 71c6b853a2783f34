// `meseta plan buy`: which mix of classes is the cheapest?

#include "cli/plan/buy_answer.hpp"
#include "cli/plan/fit_file.hpp"
#include "cli/plan/packed_plan.hpp"
#include "cli/plan/plan_commands.hpp"
#include "engine/base/try.hpp"
#include "planning/search/purchase.hpp"

namespace meseta::cli::planning {

using namespace meseta::planning;

namespace {

std::vector<Flag> flags_of_packed_buy() {
  std::vector<Flag> flags = PackedPlan::flags();
  flags.insert(flags.end(),
               {{.name = "growth",
                 .value = "PERCENT",
                 .help = "Grow the running workload by this percentage.",
                 .range = "0% to 10000%",
                 .standard = "0%"},
                {.name = "waiting", .help = "Add the tasks that wait in the recorded state."}});
  for (const Flag& flag : wanted_file_flags()) flags.push_back(flag);
  return flags;
}

std::vector<Flag> flags_of_simulated_buy() {
  return {goal_flag(),
          {.name = "share",
           .value = "PERCENT",
           .help = "Share of the seeds that must meet all goals.",
           .range = "0.0001% to 100%",
           .standard = "95%"},
          {.name = "mixes-max",
           .value = "N",
           .help = "Most mixes to simulate.",
           .range = "1 to 100000",
           .standard = "200"}};
}

Result<int> answer_buy(const Flags& flags) {
  auto question = read_question(*plan_buy_command().line, flags);
  TRY(question);
  const Scenario& scenario = question->plan.scenario;
  if (!has_priced_class(scenario)) {
    return refuse("no class of agents has a price; expected one, as in --set cluster." +
                  scenario.cluster.front().name + ".price=0.384/h");
  }
  const bool simulated = !question->plan.goals.empty() && !flags.has("skip-goals");
  for (const Flag& flag : simulated ? flags_of_packed_buy() : flags_of_simulated_buy()) {
    if (!flags.has(flag.name)) continue;
    return refuse("--" + flag.name +
                  (simulated ? ": the scenario is simulated for its goals; add --skip-goals to "
                               "pack the tasks of one state"
                             : ": nothing is simulated; expected goals, and no --skip-goals"));
  }
  if (simulated) suggest_detail(*question);
  return simulated ? buy_by_simulation(*question, flags) : buy_by_packing(*question, flags);
}

CommandLine line_of_buy() {
  CommandLine line{
      .command = "plan buy",
      .summary = "Find the cheapest mix of classes that meets the goals or holds the tasks.",
      .about =
          "A scenario with goals is simulated. Without goals, the tasks of one state are packed. "
          "Each class with a price can get up to count_max agents. The exit status is 1 if no mix "
          "is enough.",
      .flags = flags_of_simulated_buy()};
  line.flags.push_back({.name = "skip-goals", .help = "Pack the tasks even if there are goals."});
  for (const Flag& flag : flags_of_packed_buy()) line.flags.push_back(flag);
  return with_question_flags(std::move(line), "1..20");
}

}  // namespace

}  // namespace meseta::cli::planning

namespace meseta::cli {

Command plan_buy_command() {
  static const CommandLine kLine = planning::line_of_buy();
  return {Purpose::Simulate, &kLine, [](const Flags& flags) {
            const Result<int> status = planning::answer_buy(flags);
            return status ? *status : bad_input(status.error().message);
          }};
}

}  // namespace meseta::cli
