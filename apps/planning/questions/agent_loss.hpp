// AgentLoss is the loss or the drain of some agents in the middle of a run. The agents never
// return.
//
//  1. Unless a time is given, runs with an odd seed lose the agents at the peak of the load, where
//     a loss usually does the most harm. Even seeds lose them at times spread over the run.
//  2. A run is extended if it would end before the goals can show the effect of the loss.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "planning/run/run_plan.hpp"

namespace meseta::planning {

// Returns the longest time that the master needs to notice a lost agent.
[[nodiscard]] Duration time_to_notice_loss(const Scenario& scenario);

struct AgentLoss {
  FaultSpec::Kind kind = FaultSpec::Kind::Lose;
  // The indices of the lost agents among all agents of the scenario, in increasing order.
  std::vector<std::uint32_t> agents = {};
  // The time of the loss. Without a value, the time is derived from the seed.
  std::optional<Duration> at = {};

  // Returns a copy of `plan` with faults that cause this loss. If `at` has no value, this may
  // simulate the plan once to find the peak of the load or the length of the run.
  [[nodiscard]] RunPlan added_to(RunPlan plan, std::uint64_t seed) const;
  // Returns a phrase that says when the loss happens, such as `at 10m, until the end of the run`.
  [[nodiscard]] std::string timing_text() const;
  // Returns a sentence for the user if the plan's runs must be extended to show the effect of the
  // loss. Otherwise returns an empty string.
  [[nodiscard]] std::string lengthening_note(const RunPlan& plan) const;
};

}  // namespace meseta::planning
