#include "planning/answers/likely_answer.hpp"

#include "text/readable.hpp"

namespace meseta::planning {

std::optional<SchedulerSeeds> scheduler_seeds(const StateSource& source) {
  if (!source.is_kubernetes()) return std::nullopt;
  const Question& question = source.question();
  SchedulerSeeds seeds{.first = question.seeds.first, .jobs = question.jobs};
  if (question.seeds_given) seeds.count = question.seeds.count();
  return seeds;
}

void describe_scheduler(const Scenario& scenario, std::uint64_t seeds, Answer& answer,
                        bool with_ranges) {
  // The chance that a further outcome lies outside the range seen with n seeds is at most 2 / (n +
  // 1). With 39 seeds, that is 5 %.
  constexpr std::uint64_t kEnoughSeeds = 39;
  answer.scheduler_seeds = seeds;
  answer.certainty += std::string(" Tasks are placed as kube-scheduler does ") +
                      (scenario.most_allocated ? "with MostAllocated" : "by default") + ", with " +
                      counted(seeds, "seed") + " for their order and for ties.";
  if (seeds < kEnoughSeeds)
    answer.certainty += " With so few seeds, some outcomes may be missed; try --seeds 1..40.";
  if (with_ranges)
    answer.certainty += " Each number is the likely value, with its range in brackets.";
}

std::string with_some_seeds(std::uint64_t some, std::uint64_t all) {
  return "with " + with_separators(some) + " of " + counted(all, "seed");
}

}  // namespace meseta::planning
