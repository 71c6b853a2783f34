// `meseta plan size` finds the smallest value of a setting with which the goals are met.

#include <utility>

#include "cli/plan/plan_commands.hpp"
#include "cli/plan/print_answer.hpp"
#include "cli/plan/question_flags.hpp"
#include "engine/base/try.hpp"
#include "planning/answers/size_answer.hpp"

namespace meseta::cli {

namespace {

Result<planning::RenderedAnswer> ask_size(const Flags& flags) {
  const auto share = seed_share_in(flags);
  TRY(share);
  const auto question = read_question(*plan_size_command().line, flags);
  TRY(question);
  if (question->plan.goals.empty()) {
    return refuse("the scenario has no goals; add one, such as --goal 'waiting.p99 < 1m'");
  }
  const auto setting = planning::Setting::read(*question, flags);
  TRY(setting);
  suggest_detail(*question);
  return planning::answer_size(*question, *setting,
                               {.share_per_million = *share, .prove = flags.has("prove")});
}

CommandLine line_of_size() {
  CommandLine line{
      .command = "plan size",
      .summary = "Find the fewest agents, or the smallest setting, that meets the goals.",
      .about =
          "The search assumes that a higher value (with --largest, a lower one) never makes the "
          "goals harder to meet. The exit status is 1 if no value in the range is enough.",
      .flags = planning::Setting::flags()};
  line.flags.push_back(goal_flag());
  line.flags.push_back(seed_share_flag());
  line.flags.push_back({.name = "prove",
                        .help = "Try every value that precedes the answer, instead of assuming "
                                "that those values miss the goals."});
  return with_question_flags(std::move(line), "1..20");
}

}  // namespace

Command plan_size_command() {
  static const CommandLine kLine = line_of_size();
  return {Purpose::Simulate, &kLine,
          [](const Flags& flags) { return print_answer(ask_size(flags)); }};
}

}  // namespace meseta::cli
