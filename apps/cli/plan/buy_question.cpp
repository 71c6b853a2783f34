// `meseta plan buy` finds which agents to buy, and in which racks or zones to put them.

#include <algorithm>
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
#include "text/readable.hpp"

namespace meseta::cli {

namespace {

constexpr std::int64_t kGrowthMilliPercentMax = 10'000'000;
constexpr std::uint64_t kGrownTasksMax = 2'000'000;

std::vector<Flag> common_buy_flags() {
  std::vector<Flag> flags{
      {.name = "growth",
       .value = "PERCENT",
       .help = "Grow the services, the batch work and the traces by this percentage.",
       .range = "0% to 10000%",
       .standard = "0%"},
      {.name = "months",
       .value = "N",
       .help = "Number of months of monthly costs to add to a purchase price.",
       .range = "1 to 240",
       .standard = "36"},
      {.name = "skip-goals",
       .help = "Pack the tasks instead of simulating the scenario, even if it has goals."},
      {.name = "any-architecture",
       .help = "Let tasks move to another processor architecture, such as arm64."}};
  for (Flag flag : packed_plan_flags()) {
    if (flag.name == "failure-domain")
      flag.standard =
          "domain if there are several domains; otherwise none if the scenario has goals, or agent "
          "if it has no goals";
    if (flag.name == "failure-domain" || flag.name == "keep") flags.push_back(flag);
  }
  return flags;
}

std::vector<Flag> flags_of_packed_buy() {
  std::vector<Flag> flags = packed_plan_flags();
  std::erase_if(flags,
                [](const Flag& one) { return one.name == "failure-domain" || one.name == "keep"; });
  flags.push_back(
      {.name = "waiting", .help = "Include the tasks that are waiting in the recorded state."});
  for (const Flag& flag : wanted_file_flags()) flags.push_back(flag);
  return flags;
}

std::vector<Flag> flags_of_simulated_buy() {
  return {goal_flag(),
          seed_share_flag(),
          {.name = "mixes-max",
           .value = "N",
           .help = "Maximum number of agent mixes to simulate.",
           .range = "1 to 100000",
           .standard = "200"}};
}

Result<planning::Growth> read_growth(const Flags& flags) {
  const std::string text = flags.get("growth").value_or("0%");
  const auto growth = parse_thousandths(text.substr(0, text.size() - 1));
  if (!text.ends_with('%') || !growth || *growth > kGrowthMilliPercentMax) {
    return invalid_value("--growth", text,
                         "a percentage from 0% to 10000%, such as 50% for 1.5 times the load");
  }
  return planning::Growth{text, static_cast<std::uint64_t>(10 * *growth)};
}

Result<planning::Offers> read_offers(Scenario& scenario, const Flags& flags) {
  const auto months = parse_number("--months", flags.get("months").value_or("36"), 1, 240);
  TRY(months);
  auto offers = planning::Offers::read(
      scenario, {flags.get("failure-domain"), static_cast<std::uint32_t>(*months)});
  if (offers && flags.has("months") && !offers->has_purchase_prices)
    return refuse(
        "--months: all prices are monthly; this flag requires a class with a purchase_price");
  return offers;
}

Result<planning::FutureTasks> read_future_tasks(const Flags& flags, const planning::Growth& growth,
                                                const planning::PackedPlan& input) {
  if (input.state.tasks.size() * growth.per_million / 1'000'000 > kGrownTasksMax) {
    return invalid_value("--growth", growth.text,
                         "a percentage that adds at most " + counted(kGrownTasksMax, "task"));
  }
  auto files = read_wanted_files(flags, input.state.scenario);
  TRY(files);
  if (flags.has("waiting") && !input.source.recorded())
    return refuse(
        "--waiting: this flag requires a recorded cluster state, but the state is simulated");
  return planning::FutureTasks{
      .growth = growth, .files = *std::move(files), .waiting = flags.has("waiting")};
}

Result<planning::RenderedAnswer> ask_buy_by_packing(planning::Question& question,
                                                    const planning::Growth& growth,
                                                    const Flags& flags) {
  if (!flags.has("seeds")) question.seeds.last = question.seeds.first;
  std::optional<planning::Architectures> unused;
  if (!flags.has("any-architecture")) unused = planning::pin_architectures(question.plan.scenario);
  const auto offers = read_offers(question.plan.scenario, flags);
  TRY(offers);
  auto input = read_packed_plan(question, flags, true);
  TRY(input);
  auto future = read_future_tasks(flags, growth, *input);
  TRY(future);
  if (unused) {
    for (auto& workload : future->files.workloads)
      planning::avoid_architectures(workload.rules, *unused);
    future->files.notes.emplace_back(
        "Each workload keeps the processor architecture on which it runs today. If your images run "
        "on others too, add --any-architecture.");
  }
  return planning::buy_by_packing(question, *offers, *input, *future);
}

// Returns the default of --failure-domain for a cluster with at most one domain. The default is
// never "agent", because simulating the loss of each agent in turn takes many runs. The loss of the
// only domain is simulated only if some agents are outside that domain.
std::string default_failure_domain(const planning::Offers& offers) {
  const auto has_agents = [&](bool in_a_domain) {
    return std::ranges::any_of(offers.columns, [&](const AgentClass& agents) {
      return agents.count > 0 && agents.domain.empty() != in_a_domain;
    });
  };
  return has_agents(true) && has_agents(false) ? "domain" : "none";
}

Result<planning::RenderedAnswer> ask_buy_by_simulation(planning::Question& question,
                                                       const planning::Growth& growth,
                                                       const Flags& flags) {
  const auto share = seed_share_in(flags);
  TRY(share);
  const auto mixes =
      parse_number("--mixes-max", flags.get("mixes-max").value_or("200"), 1, 100'000);
  TRY(mixes);
  auto offers = read_offers(question.plan.scenario, flags);
  TRY(offers);
  const auto kept = read_kept_agents(question.plan.scenario, flags);
  TRY(kept);
  offers->keep(*kept);
  planning::use_placement_detail(question.plan);
  suggest_detail(question);
  if (!flags.has("failure-domain") && offers->domains.kind == "agent") {
    auto domains =
        planning::DomainRule::read(question.plan.scenario, default_failure_domain(*offers), true);
    TRY(domains);
    offers->domains = *std::move(domains);
  }
  return planning::buy_by_simulation(
      question, *offers, {.growth = growth, .share_per_million = *share, .mixes_max = *mixes});
}

Result<planning::RenderedAnswer> ask_buy(const Flags& flags) {
  auto question = read_question(*plan_buy_command().line, flags);
  TRY(question);
  const auto growth = read_growth(flags);
  TRY(growth);
  if (flags.has("any-architecture")) planning::allow_new_architectures(question->plan.scenario);
  const bool simulated = !question->plan.goals.empty() && !flags.has("skip-goals");
  for (const Flag& flag : simulated ? flags_of_packed_buy() : flags_of_simulated_buy()) {
    if (!flags.has(flag.name)) continue;
    return refuse("--" + flag.name +
                  (simulated
                       ? ": this flag applies only to packing, but the scenario has goals and is "
                         "therefore simulated; add --skip-goals to pack the tasks instead"
                       : ": this flag applies only to a simulation, which requires goals and is "
                         "turned off by --skip-goals"));
  }
  return simulated ? ask_buy_by_simulation(*question, *growth, flags)
                   : ask_buy_by_packing(*question, *growth, flags);
}

CommandLine line_of_buy() {
  CommandLine line{.command = "plan buy",
                   .summary = "Find the cheapest agents to buy, and the racks or zones for them.",
                   .about =
                       "If the scenario has goals, the command simulates the loss of each domain, "
                       "and accepts the flags from --effort to --namespace only with --skip-goals. "
                       "Without goals, it packs the tasks from one snapshot of the cluster. The "
                       "exit status is 1 if no purchase is sufficient.",
                   .flags = common_buy_flags()};
  for (const Flag& flag : flags_of_simulated_buy()) line.flags.push_back(flag);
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
