// `meseta plan compact` finds how few agents, chosen at random, can still hold the workload.

#include <algorithm>

#include "cli/plan/plan_commands.hpp"
#include "cli/plan/print_answer.hpp"
#include "cli/plan/question_flags.hpp"
#include "engine/base/try.hpp"
#include "planning/answers/compact_answer.hpp"
#include "planning/questions/agent_selection.hpp"

namespace meseta::cli {

namespace {

constexpr std::uint64_t kClusterCopiesMax = 100;
constexpr std::uint64_t kCopiedAgentsMax = 1'000'000;

Result<planning::CompactionRules> read_compaction_rules(const Flags& flags, std::uint32_t present) {
  const auto pending = share_in(flags, "pending", "0.2%");
  TRY(pending);
  const auto wait = duration_in(flags, "wait", "1m", {"1s", "365d"});
  TRY(wait);
  const auto copies =
      parse_number("--copies-max", flags.get("copies-max").value_or("8"), 1, kClusterCopiesMax);
  TRY(copies);
  return planning::CompactionRules{
      *pending, *wait, static_cast<std::uint32_t>(std::min(*copies, kCopiedAgentsMax / present))};
}

Result<planning::RenderedAnswer> ask_compact(const Flags& flags) {
  const auto question = read_question(*plan_compact_command().line, flags);
  TRY(question);
  const auto rules = read_compaction_rules(flags, planning::agent_count(question->plan.scenario));
  TRY(rules);
  return planning::answer_compact(*question, {.rules = *rules, .simulate = flags.has("simulate")});
}

}  // namespace

Command plan_compact_command() {
  static const CommandLine kLine = with_question_flags(
      {.command = "plan compact",
       .summary = "Find how many randomly chosen agents are enough for the workload.",
       .about =
           "Each seed removes agents in a random order, so the mix of machines stays the same. The "
           "answer is the 90th percentile. The exit status is 1 if no cluster is large enough.",
       .flags = {{.name = "pending",
                  .value = "PERCENT",
                  .help = "Share of the tasks that may be pending.",
                  .range = "0% to 100%",
                  .standard = "0.2%"},
                 {.name = "wait",
                  .value = std::string(kDuration),
                  .help = "Waiting time after which a simulated task counts as pending.",
                  .range = "1s to 365d",
                  .standard = "1m"},
                 {.name = "copies-max",
                  .value = "N",
                  .help = "Largest cluster to simulate, as a multiple of the current cluster.",
                  .range = "1 to 100",
                  .standard = "8"},
                 {.name = "simulate",
                  .help = "For an imported cluster, run a simulation in which its frameworks place "
                          "the tasks. This is slower."}}},
      "1..11");
  return {Purpose::Simulate, &kLine,
          [](const Flags& flags) { return print_answer(ask_compact(flags)); }};
}

}  // namespace meseta::cli
