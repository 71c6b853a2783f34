// The functions in finding_text write the findings, with one function for each rule. A finding says
// what is wrong, how it happened, and how to fix it.
#pragma once

#include <cstdint>
#include <string_view>

#include "harness/judge/observations.hpp"

namespace meseta::harness::finding_text {

// The task or operation that serves as the example of a broken rule.
struct Example {
  const FrameworkRecord* framework = nullptr;
  Text id = {};
  // The task's record, or null if the finding is not about a task.
  const TaskRecord* task = nullptr;
};

Finding crashed(const Observations& observations);
Finding new_id(const Observations& observations, const Example& example);
Finding absent(const Observations& observations, const Example& example);
Finding unacknowledged(const Observations& observations, const Example& example);
Finding unreconciled(const Observations& observations, const Example& example);
Finding lost_task_runs(const Observations& observations, const Example& example);
Finding missed_goal(const Observations& observations, const GoalResult& goal);
Finding missed_sla(const Observations& observations, const GoalResult& goal);

Finding gave_up(const Observations& observations);
Finding expires(const Observations& observations, const FrameworkRecord& framework);
Finding held_offer(const Observations& observations, const FrameworkRecord::HeldOffer& offer);
Finding repeated_calls(const Observations& observations, std::string_view calls,
                       const CallBurst& burst, Time now);
Finding reused_task_id(const Observations& observations, const Example& example, Time now);
[[nodiscard]] Finding killed_healthy(const Observations& observations, const Example& example);
[[nodiscard]] Finding no_checkpoint(const Observations& observations);

inline constexpr const char* kRevivesOnce = "revives-once";
[[nodiscard]] Finding revives_once(const Observations& observations, const GoalResult& goal);

// Replaces the finding's advice if the master has been rejecting the framework's calls as invalid.
// In that case the invalid calls are the real cause, but the normal advice assumes that the calls
// were never made.
void blame_refusals(const Observations& observations, Finding& finding);

}  // namespace meseta::harness::finding_text
