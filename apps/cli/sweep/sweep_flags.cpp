#include "cli/sweep/sweep_flags.hpp"

#include <algorithm>
#include <cstdlib>
#include <initializer_list>
#include <thread>
#include <utility>

#include "cli/flags/jobs_flag.hpp"
#include "engine/base/try.hpp"
#include "engine/resources/text_cursor.hpp"
#include "planning/run/module_arguments.hpp"
#include "text/output_file.hpp"
#include "text/shell_word.hpp"

namespace meseta::cli {

namespace {

std::optional<std::uint64_t> number_of_launcher(std::initializer_list<const char*> variables) {
  for (const char* const variable : variables) {
    const char* const text = std::getenv(variable);
    if (const auto number = text == nullptr ? std::nullopt : read_number(text)) return number;
  }
  return std::nullopt;
}

// Returns the number of parallel runs for this process. Without --jobs, the MPI ranks on one
// machine divide its cores among themselves.
Result<unsigned> jobs_of_rank(const Flags& flags) {
  auto jobs = jobs_of(flags);
  const auto ranks = number_of_launcher({"OMPI_COMM_WORLD_LOCAL_SIZE", "MPI_LOCALNRANKS"});
  if (!jobs || flags.has("jobs") || ranks.value_or(0) == 0) return jobs;
  const std::uint64_t share = std::thread::hardware_concurrency() / *ranks;
  return static_cast<unsigned>(std::clamp<std::uint64_t>(share, 1, *jobs));
}

std::string command_of_sweep(const Flags& flags) {
  std::vector<std::string> words{flags.argument()};
  for (const std::string flag : {"set", "vary", "seeds", "show"}) {
    for (const std::string& value : flags.all(flag))
      words.insert(words.end(), {"--" + flag, value});
  }
  return "meseta sweep" + shell_words(words) + shell_words(planning::module_arguments());
}

// Returns the rank that mpirun or srun has given to this process, or 0 if neither started it.
std::uint64_t rank_of_process() {
  return number_of_launcher({"OMPI_COMM_WORLD_RANK", "PMI_RANK", "PMIX_RANK", "SLURM_PROCID"})
      .value_or(0);
}

}  // namespace

Result<planning::SweepPlan> plan_sweep(const Flags& flags) {
  planning::SweepPlan plan{.scenario_path = flags.argument(),
                           .command = command_of_sweep(flags),
                           .shown = flags.all("show"),
                           .out = flags.get("out"),
                           .json = flags.has("json"),
                           .speaks = rank_of_process() == 0,
                           .seeds_given = flags.has("seeds")};
  const auto seeds =
      planning::parse_seeds(flags.get("seeds").value_or("1..10"), planning::kSweepRunsMax);
  TRY(seeds);
  plan.seeds = *seeds;
  const auto jobs = jobs_of_rank(flags);
  TRY(jobs);
  plan.jobs = *jobs;
  const auto patience = duration_in(flags, "take-over-after", "1m", {"2s", "24h"});
  TRY(patience);
  plan.take_over_after = *patience;
  if (plan.out) {
    TRY(check_folder("--out", *plan.out));
  } else if (!plan.speaks) {
    return refuse("a sweep with several ranks needs a shared folder; add --out DIR");
  }
  return plan_sweep(std::move(plan), {.set = flags.all("set"), .vary = flags.all("vary")});
}

}  // namespace meseta::cli
