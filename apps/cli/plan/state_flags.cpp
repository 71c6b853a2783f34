#include "cli/plan/question_flags.hpp"
#include "planning/answers/state_source.hpp"

namespace meseta::planning {

cli::Flag StateSource::flag() {
  return {.name = "at",
          .value = "TIME|peak",
          .help =
              "Simulate the scenario and take its state at this time, such as 10m. peak is the "
              "busiest moment of a run without faults.",
          .standard = "the recorded state of an imported cluster, else peak"};
}

Result<StateSource> StateSource::read(const Question& question, const cli::Flags& flags) {
  auto source = of(question, flags.get("at"));
  if (source && !source->recorded()) cli::suggest_detail(question);
  return source;
}

}  // namespace meseta::planning
