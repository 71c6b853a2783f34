// Verdict: the results of a campaign, as text and as JSON.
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
    std::string what;         // The first violation.
    std::string scenario;     // The file with the shrunk scenario. Empty: there is none.
    std::string again;        // The command that repeats the failure.
    std::string last_events;  // The events before the failure.
    std::uint32_t tried = 0;  // Number of scenarios that were run to shrink it.
  };

  struct GoalUse {
    std::string expr;
    std::uint64_t seeds_judged = 0;
    std::string why_not;  // Why the other seeds did not judge the goal. Empty if all did.
  };

  std::string scenario;
  std::uint64_t seeds = 0;
  std::uint64_t events = 0;
  Duration simulated;
  std::size_t kinds_total = 0;             // Kinds of faults that this campaign draws.
  std::vector<std::string> kinds_missing;  // Those that never occurred.
  std::size_t probes_total = 0;
  std::vector<std::string> probes_missing;
  std::vector<Failure> failures;
  std::map<std::string, Campaign::Shortfalls> shortfalls = {};  // By service.
  bool lists_probes = true;         // False: the text only counts the probes that were not reached.
  std::vector<GoalUse> goals = {};  // The goals of the scenario. Missed goals are in `failures`.
  // Why the check is no pass even without a failure, and what to change. Empty if it would be one.
  std::string untested = {};

  [[nodiscard]] bool covered() const { return kinds_missing.empty() && probes_missing.empty(); }
};

// Without the failures.
Verdict verdict_on(const Campaign& campaign, const TrialRequest& request);

std::string verdict_text(const Verdict& verdict);
std::string verdict_json(const Verdict& verdict);

// Parts of these. The keys go into an object that is open.
std::string goals_text(const Verdict& verdict);
std::string failure_text(const Verdict::Failure& failure);
void write_counts(JsonWriter& json, const Verdict& verdict);
void write_failure(JsonWriter& json, const Verdict::Failure& failure);

}  // namespace meseta::planning
