// `meseta plan buy`: which mix of classes is the cheapest?

#include <utility>

#include "cli/plan/packing_flags.hpp"
#include "cli/plan/plan_commands.hpp"
#include "cli/plan/print_answer.hpp"
#include "cli/plan/question_flags.hpp"
#include "cli/plan/wanted_files.hpp"
#include "engine/base/number_text.hpp"
#include "engine/base/try.hpp"
#include "planning/answers/buy_answer.hpp"
#include "planning/search/architecture.hpp"
#include "planning/search/purchase.hpp"
#include "text/readable.hpp"

namespace meseta::cli {

namespace {

constexpr std::int64_t kGrowthMilliPercentMax = 10'000'000;
constexpr std::uint64_t kGrownTasksMax = 2'000'000;

std::vector<Flag> flags_of_packed_buy() {
  std::vector<Flag> flags = packed_plan_flags();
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
          seed_share_flag(),
          {.name = "mixes-max",
           .value = "N",
           .help = "Most mixes to simulate.",
           .range = "1 to 100000",
           .standard = "200"}};
}

Result<planning::FutureTasks> read_future_tasks(const Flags& flags,
                                                const planning::PackedPlan& input) {
  const std::string text = flags.get("growth").value_or("0%");
  const auto growth = parse_thousandths(text.substr(0, text.size() - 1));
  if (!text.ends_with('%') || !growth || *growth > kGrowthMilliPercentMax) {
    return invalid_value("--growth", text, "a percentage from 0% to 10000%");
  }
  const auto per_million = static_cast<std::uint64_t>(10 * *growth);
  if (input.state.tasks.size() * per_million / 1'000'000 > kGrownTasksMax) {
    return invalid_value("--growth", text,
                         "a growth by at most " + counted(kGrownTasksMax, "task"));
  }
  auto files = read_wanted_files(flags, input.state.scenario);
  TRY(files);
  if (flags.has("waiting") && !input.source.recorded())
    return refuse("--waiting: the state is simulated; expected a recorded one");
  return planning::FutureTasks{.growth = text,
                               .growth_per_million = per_million,
                               .files = *std::move(files),
                               .waiting = flags.has("waiting")};
}

Result<planning::RenderedAnswer> ask_buy_by_packing(planning::Question& question,
                                                    const Flags& flags) {
  if (!flags.has("seeds")) question.seeds.last = question.seeds.first;
  std::optional<planning::Architectures> unused;
  if (!flags.has("any-architecture")) unused = planning::keep_architectures(question.plan.scenario);
  auto input = read_packed_plan(question, flags, true);
  TRY(input);
  auto future = read_future_tasks(flags, *input);
  TRY(future);
  if (unused) {
    for (auto& workload : future->files.workloads)
      planning::avoid_architectures(workload.rules, *unused);
    future->files.notes.emplace_back(
        "Each workload keeps the processor architecture on which it runs today. If your images run "
        "on others too, add --any-architecture.");
  }
  return planning::buy_by_packing(question, *input, *future);
}

Result<planning::RenderedAnswer> ask_buy_by_simulation(const planning::Question& question,
                                                       const Flags& flags) {
  const auto share = seed_share_in(flags);
  TRY(share);
  const auto mixes =
      parse_number("--mixes-max", flags.get("mixes-max").value_or("200"), 1, 100'000);
  TRY(mixes);
  return planning::buy_by_simulation(question, {.share_per_million = *share, .mixes_max = *mixes});
}

Result<planning::RenderedAnswer> ask_buy(const Flags& flags) {
  auto question = read_question(*plan_buy_command().line, flags);
  TRY(question);
  if (flags.has("any-architecture")) planning::open_architectures(question->plan.scenario);
  const Scenario& scenario = question->plan.scenario;
  if (!planning::has_priced_class(scenario)) {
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
  return simulated ? ask_buy_by_simulation(*question, flags) : ask_buy_by_packing(*question, flags);
}

CommandLine line_of_buy() {
  CommandLine line{
      .command = "plan buy",
      .summary = "Find the cheapest mix of classes that meets the goals or holds the tasks.",
      .about =
          "A scenario with goals is simulated, with only its own faults. The flags from --keep to "
          "--namespace then need --skip-goals. Without goals, the tasks of one state, from one "
          "seed, are packed. Only classes with a price can grow, up to their count_max. The exit "
          "status is 1 if no mix is enough.",
      .flags = flags_of_simulated_buy()};
  line.flags.push_back({.name = "skip-goals", .help = "Pack the tasks even if there are goals."});
  line.flags.push_back(
      {.name = "any-architecture",
       .help = "Let tasks move to another processor architecture, such as arm64."});
  for (const Flag& flag : flags_of_packed_buy()) line.flags.push_back(flag);
  return with_question_flags(std::move(line), "1..20");
}

}  // namespace

Command plan_buy_command() {
  static const CommandLine kLine = line_of_buy();
  return {Purpose::Simulate, &kLine,
          [](const Flags& flags) { return print_answer(ask_buy(flags)); }};
}

}  // namespace meseta::cli
