#include "harness/check/external_plan.hpp"

#include "model/scenario/external_kinds.hpp"
#include "model/scenario/fault_kinds.hpp"
#include "planning/check/reproduction.hpp"
#include "text/screen.hpp"
#include "text/shell_word.hpp"

namespace meseta::harness {

namespace {

// Quotes a word for the shell. A word with control characters is written as `$'...'`, so that the
// command stays on one line, which can be shown in a terminal or put in a comment.
std::string one_line_word(const std::string& word) {
  if (without_controls(word) == word) return shell_word(word);
  std::string quoted = "$'";
  for (const char c : word) {
    const auto byte = static_cast<unsigned char>(c);
    if (' ' <= byte && byte <= '~' && c != '\\' && c != '\'') {
      quoted += c;
    } else {
      quoted += "\\" + std::to_string(byte / 64) + std::to_string(byte / 8 % 8) +
                std::to_string(byte % 8);
    }
  }
  return quoted + "'";
}

std::string single_trial_of(const ExternalPlan& plan) {
  std::string words = plan.trial_flags + " --repeat 0 --";
  for (const std::string& word : plan.trial_options.command) words += " " + one_line_word(word);
  return words;
}

}  // namespace

std::set<std::string> ExternalPlan::kinds() const {
  std::set<std::string> names;
  for (const auto kind : allowed.external) names.emplace(external_kind(kind).name);
  for (const auto kind : allowed.cluster) names.emplace(fault_kind(kind).name);
  for (const FaultSpec& fault : scenario().faults) names.emplace(fault_kind(fault.kind).name);
  for (const ExternalFault& fault : scenario().external.faults) names.emplace(kind_name(fault));
  return names;
}

std::string ExternalPlan::rerun_command(std::uint64_t seed) const {
  return planning::check_command_for(
             check.scenario_path,
             planning::scenario_flags(check, one_line_word) + (kill ? " --kill" : ""),
             std::to_string(seed), one_line_word) +
         single_trial_of(*this);
}

std::string ExternalPlan::rerun_command(std::uint64_t seed, const std::string& shrunk_path) const {
  return planning::check_command_for(shrunk_path, " --faults none", std::to_string(seed),
                                     one_line_word) +
         single_trial_of(*this);
}

std::string ExternalPlan::faultless_command(std::uint64_t seed) const {
  planning::CheckPlan plain{.overrides = check.overrides, .faults = "none"};
  if (!scenario().faults.empty()) plain.overrides.emplace_back("faults=[]");
  if (!scenario().external.faults.empty()) plain.overrides.emplace_back("external.faults=[]");
  if (harness::has_faults(scenario()) && !scenario().goals.empty())
    plain.overrides.emplace_back("goals=[]");
  return planning::check_command_for(check.scenario_path,
                                     planning::scenario_flags(plain, one_line_word),
                                     std::to_string(seed), one_line_word) +
         single_trial_of(*this);
}

}  // namespace meseta::harness
