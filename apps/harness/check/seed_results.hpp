// SeedResults is what the trials of all seeds have shown about an external framework.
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

// The items of a scenario's `faults` and of its `external.faults`.
struct TrialFaults {
  std::vector<FaultSpec> timed;
  std::vector<ExternalFault> external;

  [[nodiscard]] std::size_t size() const { return timed.size() + external.size(); }
  // All of them in one form, the timed ones first.
  [[nodiscard]] std::vector<ExternalFault> all() const;
};

// After shrinking, the first finding, the faults and the output are those of the shrunk scenario.
struct FailedSeed {
  std::vector<Finding> findings;  // At least one, and no warning.
  TrialFaults faults;             // Those that struck.
  std::string output;
  Duration took;
  std::string again;  // The command that repeats it.
  bool gave_up = false;
  std::string declined;

  std::string shrunk_path;  // Empty: it was not shrunk.
  FaultShrinker::Tally repetitions;
  bool minimal = false;

  [[nodiscard]] const std::string& rule() const { return findings.front().rule; }
};

struct SeedResults {
  // The result of the run without faults. Unless it is Passed or None, no other run counts.
  enum class WithoutFaults : std::uint8_t { None, Passed, Failed, Unjudged };
  struct Warning {
    Finding example;
    std::uint64_t example_seed = 0;
    std::uint64_t count = 0;
    std::set<std::uint64_t> seeds;  // The first ones.
  };

  planning::Verdict totals;  // Without failures. It counts the seeds that have a verdict.
  std::uint64_t tasks = 0;
  std::uint64_t seeds_without_tasks = 0;
  // The worst figures of any seed. They are absent if no seed has measured its outages.
  Measure lowest_availability = Measure::absent(Measure::Unit::Fraction);
  Duration longest_outage;
  std::map<std::string, std::uint64_t> struck;  // By kind.
  std::map<std::uint64_t, Duration> passed;     // The first ones.
  std::map<std::uint64_t, FailedSeed> failed;
  std::map<std::uint64_t, TrialOutcome> unjudged;
  std::map<std::string, Warning> warnings;  // By rule.
  std::string incomplete;  // Why not all was tested that was asked for. Else empty.
  // Faults were to be drawn, but none has struck in any seed. This says why, and what to change.
  std::string unstruck;
  bool interrupted = false;
  std::uint64_t gave_up = 0;              // Of the seeds that have passed.
  std::set<std::uint64_t> gave_up_seeds;  // The first ones.
  WithoutFaults without_faults = WithoutFaults::None;
  bool faults_withheld = false;  // That run stands for the first seed, and is the only result.

  // The rules that were broken, with their seeds. That of the most seeds comes first. So does the
  // seed that shows a rule best: it is shrunk, has no more telling finding, and has few faults.
  [[nodiscard]] std::vector<std::pair<std::string, std::vector<std::uint64_t>>> by_rule() const;
};

// A run without faults goes first, and the seeds start beside it.
[[nodiscard]] SeedResults run_seeds(const ExternalPlan& plan, planning::Progress& progress,
                                    const planning::Warn& warn);

// Null if the rule was not broken, or has only given a warning.
[[nodiscard]] const Finding* find_mistake(const std::vector<Finding>& findings,
                                          const std::string& rule);

}  // namespace meseta::harness
