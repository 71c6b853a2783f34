// AgentLoss is the loss or the drain of some agents in the middle of a run. They never return.
//
//  1. Unless a time is given, odd seeds lose the agents at the peak of their run, where a loss
//     usually hurts most. Even seeds lose them at times that are spread over the run.
//  2. A run is lengthened if it would end before the goals can show the effect of the loss.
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
  std::vector<std::uint32_t> agents = {};  // Indices among all agents, in increasing order.
  std::optional<Duration> at = {};         // Without a value, the seed chooses the time.

  // Returns the plan with the faults of this loss. If the loss has no time, this can simulate the
  // plan once to learn its peak or its length.
  [[nodiscard]] RunPlan added_to(RunPlan plan, std::uint64_t seed) const;
  // Returns when the loss happens, as in `at 10m, until the end of the run`.
  [[nodiscard]] std::string timing_text() const;
  // Returns a sentence if runs of the plan are lengthened, and otherwise an empty text.
  [[nodiscard]] std::string lengthening_note(const RunPlan& plan) const;
};

}  // namespace meseta::planning
