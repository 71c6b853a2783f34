// ExternalPlan is the parsed and validated command line of `meseta check SCENARIO -- COMMAND`.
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
  FrameworkTrialOptions trial_options;
  AllowedFaults allowed;
  // How often a shrunk scenario is repeated (--repeat). With 0, failures are not shrunk.
  std::uint32_t repetitions = 0;
  bool kill = false;
  // True with `--faults none --repeat 0`, which is how a shrunk scenario is run again. No random
  // faults are added, and nothing is shrunk.
  bool only_repeats = false;
  // The flags that affect a trial but not its scenario, such as --speed, each preceded by a space.
  std::string trial_flags;
  // The scenario's YAML, from which shrunk scenarios are made. It is read at the start, because the
  // user may edit the file while the check runs.
  Result<YamlNode> portable_yaml;

  [[nodiscard]] const Scenario& scenario() const { return check.campaign.request.scenario; }
  // Returns the names of the fault kinds that can occur: the kinds that are drawn at random, and
  // the kinds of the scenario's own faults.
  [[nodiscard]] std::set<std::string> kinds() const;
  [[nodiscard]] bool has_faults() const { return !kinds().empty(); }

  // These functions return the command line that runs one seed again: with its original faults,
  // with the faults of a shrunk scenario, or without faults.
  [[nodiscard]] std::string rerun_command(std::uint64_t seed) const;
  [[nodiscard]] std::string rerun_command(std::uint64_t seed, const std::string& shrunk_path) const;
  [[nodiscard]] std::string faultless_command(std::uint64_t seed) const;
};

}  // namespace meseta::harness
