// ExternalPlan is the valid command line of `meseta check SCENARIO -- COMMAND`.
#pragma once

#include <cstdint>
#include <set>
#include <string>

#include "harness/faults/draw_external.hpp"
#include "harness/trials/framework_trial.hpp"
#include "planning/check/check_plan.hpp"
#include "text/yaml.hpp"

namespace meseta::harness {

struct ExternalPlan {
  planning::CheckPlan check;
  TrialTerms terms;
  AllowedFaults allowed;
  std::uint32_t repetitions = 0;  // 0: nothing is shrunk.
  bool kill = false;
  bool only_repeats = false;  // As the command in a shrunk scenario: nothing is drawn or shrunk.
  std::string trial_flags;    // Those that change a trial but not its scenario, each after a blank.
  // For shrunk scenarios. It is read at the start, as the user may change the file meanwhile.
  Result<YamlNode> portable;

  [[nodiscard]] const Scenario& scenario() const { return check.campaign.request.scenario; }
  // The kinds of faults that are drawn, and those of the scenario.
  [[nodiscard]] std::set<std::string> kinds() const;
  [[nodiscard]] bool has_faults() const { return !kinds().empty(); }

  // The commands that run one seed again: as it was, or with the faults of a shrunk scenario.
  [[nodiscard]] std::string again(std::uint64_t seed) const;
  [[nodiscard]] std::string again(std::uint64_t seed, const std::string& shrunk_path) const;
  [[nodiscard]] std::string again_without_faults(std::uint64_t seed) const;
};

}  // namespace meseta::harness
