#include "cli/plan/plan_commands.hpp"

#include "cli/flags/exit_status.hpp"

namespace meseta::cli {

Command plan_command() {
  static const CommandLine kLine{
      .command = "plan",
      .summary = "Answer a question about the capacity of a cluster.",
      .about = "Each question takes a scenario, and says how certain its answer is."};
  return {Purpose::Simulate, &kLine, [](const Flags& /*flags*/) {
            return bad_input(
                "missing question; expected fit, size, drain, compact, shrink or buy, see `meseta "
                "help plan`");
          }};
}

}  // namespace meseta::cli
