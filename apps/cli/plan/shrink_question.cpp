// `meseta plan shrink` finds which agents can be removed, and in which order.

#include <algorithm>
#include <utility>

#include "cli/plan/packing_flags.hpp"
#include "cli/plan/plan_commands.hpp"
#include "cli/plan/print_answer.hpp"
#include "cli/plan/question_flags.hpp"
#include "engine/base/try.hpp"
#include "planning/answers/shrink_answer.hpp"

namespace meseta::cli {

namespace {

Result<planning::RenderedAnswer> ask_shrink(const Flags& flags) {
  const auto headroom = share_in(flags, "headroom", "0%");
  TRY(headroom);
  const auto question = read_question(*plan_shrink_command().line, flags);
  TRY(question);
  const auto input = read_packed_plan(*question, flags, false);
  TRY(input);
  return planning::answer_shrink(*question, *input, *headroom);
}

CommandLine line_of_shrink() {
  CommandLine line{.command = "plan shrink",
                   .summary = "Find the agents to remove, their order, and the savings.",
                   .about =
                       "Enough capacity stays free for the loss of any one failure domain; the "
                       "answer lists any exceptions. Control plane agents are kept.",
                   .flags = packed_plan_flags()};
  line.flags.push_back(
      {.name = "headroom",
       .value = "PERCENT",
       .help = "Share of each agent's CPUs and memory to leave free when tasks are moved.",
       .range = "0% to 100%",
       .standard = "0%"});
  line = with_question_flags(std::move(line), "1");
  std::ranges::find(line.flags, "seeds", &Flag::name)->help =
      "A single seed for a simulated state, or the seeds for kube-scheduler. For recorded "
      "Kubernetes states, Meseta chooses the default.";
  return line;
}

}  // namespace

Command plan_shrink_command() {
  static const CommandLine kLine = line_of_shrink();
  return {Purpose::Simulate, &kLine,
          [](const Flags& flags) { return print_answer(ask_shrink(flags)); }};
}

}  // namespace meseta::cli
