// SeedResults collects the results of checking an external framework with all seeds.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "harness/check/external_plan.hpp"
#include "harness/check/fault_shrinker.hpp"
#include "model/results/measure.hpp"
#include "planning/check/explain.hpp"
#include "planning/check/verdict.hpp"
#include "planning/run/progress.hpp"

namespace meseta::harness {

// The faults of one trial: `timed` holds the scenario's `faults`, and `external` holds its
// `external.faults`.
struct TrialFaults {
  std::vector<FaultSpec> timed;
  std::vector<ExternalFault> external;

  [[nodiscard]] std::size_t size() const { return timed.size() + external.size(); }
  // Returns all faults as ExternalFault values, with the timed faults first.
  [[nodiscard]] std::vector<ExternalFault> all() const;
};

// The result of a seed that failed. After shrinking, the first finding, the faults and the output
// come from the shrunk scenario.
struct FailedSeed {
  // The rules that the seed broke. There is at least one finding, and none is a warning.
  std::vector<Finding> findings;
  TrialFaults faults;  // The faults that actually occurred in the trial.
  std::string output;
  Duration elapsed;
  std::string rerun_command;  // The command line that runs this seed again.
  bool abandoned = false;
  std::string declined_offers;

  std::string shrunk_path;  // The path of the shrunk scenario, or empty if the seed was not shrunk.
  FaultShrinker::Tally repetitions;
  bool minimal = false;

  [[nodiscard]] const std::string& rule() const { return findings.front().rule; }
};

struct SeedResults {
  // The result of the extra run without faults, or None if there was no such run. If that run fails
  // or has no verdict, the results of the runs with faults are discarded.
  enum class WithoutFaults : std::uint8_t { None, Passed, Failed, Unjudged };
  struct Warning {
    Finding example;
    std::uint64_t example_seed = 0;
    std::uint64_t count = 0;
    // The seeds that had this warning. Only the first 1,000 are kept.
    std::set<std::uint64_t> seeds;
  };

  // The totals over the seeds that have a verdict. Its list of failures is unused; see `failed`.
  planning::Verdict totals;
  std::uint64_t tasks = 0;
  std::uint64_t seeds_without_tasks = 0;
  // The lowest availability and the longest outage of any seed. The availability is absent if no
  // seed measured outages.
  Measure lowest_availability = Measure::absent(Measure::Unit::Fraction);
  Duration longest_outage;
  // The number of faults that occurred, by the name of their kind.
  std::map<std::string, std::uint64_t> fault_counts;
  // The running time of each seed that passed. Only the first kJUnitPassesMax seeds are kept.
  std::map<std::uint64_t, Duration> passed;
  std::map<std::uint64_t, FailedSeed> failed;
  std::map<std::uint64_t, TrialOutcome> unjudged;
  std::map<std::string, Warning> warnings;  // The warnings, by the name of their rule.
  // The reason why not all requested seeds were tested, or empty if the check is complete.
  std::string incomplete;
  // If random faults were requested but none occurred in any seed, a message that explains why and
  // what to change. Otherwise empty.
  std::string no_fault_reason;
  bool interrupted = false;
  // The number of seeds that passed although the framework gave up, for example by exiting with an
  // error.
  std::uint64_t abandoned = 0;
  // The seeds that `abandoned` counts. Only the first 1,000 are kept.
  std::set<std::uint64_t> abandoned_seeds;
  WithoutFaults without_faults = WithoutFaults::None;
  // True if the run without faults did not pass. That run is then the only result, and is listed
  // under the first seed.
  bool faults_withheld = false;

  // Returns each broken rule with the seeds that broke it, starting with the rule that has the most
  // seeds. Within a rule, the best example comes first: we prefer a seed whose first finding is
  // this rule, then a seed that was shrunk, and then a seed with few faults.
  [[nodiscard]] std::vector<std::pair<std::string, std::vector<std::uint64_t>>> by_rule() const;
};

// Runs a trial for each seed of the plan and returns the results. If the plan has faults, an extra
// trial without faults starts first, and the seeds run in parallel with it.
[[nodiscard]] SeedResults run_seeds(const ExternalPlan& plan, planning::Progress& progress,
                                    const planning::Warn& warn);

// Returns the finding for `rule`, or null if the rule was not broken or caused only a warning.
[[nodiscard]] const Finding* find_mistake(const std::vector<Finding>& findings,
                                          const std::string& rule);

}  // namespace meseta::harness
