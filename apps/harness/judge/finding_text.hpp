// finding_text is the wording of findings, with a function for each rule. A finding says what is
// wrong, how it came about, and how to repair it.
#pragma once

#include <cstdint>
#include <string_view>

#include "harness/judge/observations.hpp"

namespace meseta::harness::finding_text {

// A task or an operation that shows a mistake.
struct Example {
  const FrameworkRecord* framework = nullptr;
  Text id = {};
  const TaskRecord* task = nullptr;  // Null: the mistake is not about a task.
};

Finding crashed(const Observations& observations);
Finding new_id(const Observations& observations, const Example& example);
Finding absent(const Observations& observations, const Example& example);
Finding unacknowledged(const Observations& observations, const Example& example);
Finding unreconciled(const Observations& observations, const Example& example);
Finding lost_task_runs(const Observations& observations, const Example& example);
Finding missed(const Observations& observations, const GoalResult& goal);
Finding missed_sla(const Observations& observations, const GoalResult& goal);

Finding gave_up(const Observations& observations);
Finding expires(const Observations& observations, const FrameworkRecord& framework);
Finding held(const Observations& observations, const FrameworkRecord::HeldOffer& offer);
Finding hasty(const Observations& observations, std::string_view calls, const CallBurst& burst,
              Time now);
Finding reused(const Observations& observations, const Example& example, Time now);
[[nodiscard]] Finding killed_healthy(const Observations& observations, const Example& example);
[[nodiscard]] Finding no_checkpoint(const Observations& observations);

inline constexpr const char* kRevivesOnce = "revives-once";
[[nodiscard]] Finding revives_once(const Observations& observations, const GoalResult& goal);

// If the master rejects the framework's calls as invalid, that is the cause of the finding. Then
// this replaces its advice, which assumes that the calls were never made.
void blame_refusals(const Observations& observations, Finding& finding);

}  // namespace meseta::harness::finding_text
