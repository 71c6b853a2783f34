// Verdict holds the results of a `meseta check` campaign. This file also formats them as text and
// as JSON.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "planning/check/campaign.hpp"
#include "text/json_writer.hpp"

namespace meseta::planning {

struct Verdict {
  struct Failure {
    std::uint64_t seed = 0;
    std::string what;  // The message of the first violation.
    // The path of the file with the shrunk scenario, or empty if no such file was written.
    std::string scenario;
    std::string again;        // The command that repeats the failure.
    std::string last_events;  // The events before the failure.
    std::uint32_t tried = 0;  // The number of candidate scenarios that were run while shrinking.
  };

  struct GoalUse {
    std::string expr;
    std::uint64_t seeds_judged = 0;
    // The reason why the goal was not judged in some seeds, or empty if it was judged in all seeds.
    std::string why_not;
  };

  std::string scenario;
  std::uint64_t seeds = 0;
  std::uint64_t events = 0;
  Duration simulated;
  std::size_t kinds_total = 0;  // The number of fault kinds that this campaign can inject.
  // The names of the fault kinds that could be injected but never occurred.
  std::vector<std::string> kinds_missing;
  std::size_t probes_total = 0;
  std::vector<std::string> probes_missing;
  std::vector<Failure> failures;
  // For each service, how long it had fewer running instances than it wanted.
  std::map<std::string, Campaign::Shortfalls> shortfalls = {};
  // If true, the text lists the probes that were never reached. If false, it only counts them.
  bool lists_probes = true;
  // For each goal of the scenario, how often it was judged. Missed goals are reported in
  // `failures`.
  std::vector<GoalUse> goals = {};
  // The reason why the check proves nothing even if no seed failed, and what the user should
  // change. It is empty if a check without failures counts as passed.
  std::string untested = {};

  [[nodiscard]] bool covered() const { return kinds_missing.empty() && probes_missing.empty(); }
};

// Returns the verdict on a campaign, with `failures` left empty for the caller to fill.
Verdict verdict_on(const Campaign& campaign, const TrialRequest& request);

std::string verdict_text(const Verdict& verdict);
std::string verdict_json(const Verdict& verdict);

// The following functions produce parts of verdict_text() and verdict_json(). The `write_`
// functions add keys to the JSON object that is currently open.
std::string goals_text(const Verdict& verdict);
std::string failure_text(const Verdict::Failure& failure);
void write_counts(JsonWriter& json, const Verdict& verdict);
void write_failure(JsonWriter& json, const Verdict::Failure& failure);

}  // namespace meseta::planning
