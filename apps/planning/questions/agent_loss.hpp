// AgentLoss is the loss or the drain of some agents in the middle of a run.
//
//  1. Unless a time is given, each seed has another one, because the moment of a loss is unknown.
//  2. A run is lengthened if it would end before the goals can show the effect of the loss.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "planning/run/run_plan.hpp"

namespace meseta::planning {

struct AgentLoss {
  FaultSpec::Kind kind = FaultSpec::Kind::Lose;
  std::vector<std::uint32_t> agents = {};  // Indices among all agents, in increasing order.
  std::optional<Duration> at = {};         // Without a value, the seed chooses the time.
  std::optional<Duration> heal = {};       // Without a value, the agents never return.

  // Returns the plan with the faults of this loss. If the plan has no duration and the loss has no
  // time, this simulates the plan once to learn its length.
  [[nodiscard]] RunPlan added_to(RunPlan plan, std::uint64_t seed) const;
  // Returns when the loss happens, as in `at 10m, for 1h`.
  [[nodiscard]] std::string timing_text() const;
  // Returns a sentence if runs of the plan are lengthened, and otherwise an empty text.
  [[nodiscard]] std::string lengthening_note(const RunPlan& plan) const;
};

}  // namespace meseta::planning
