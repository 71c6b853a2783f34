// Outcome is the result of one test: the broken rules, the goals and the story of what happened.
#pragma once

#include <cstdint>
#include <iosfwd>
#include <string>
#include <vector>

#include "engine/scheduler/policy.hpp"
#include "testing/scenario.hpp"

namespace meseta::test {

enum class Rule : std::uint8_t {
  // Every invariant holds at all times, including Invariants::violated() of the policy.
  Invariants,
  // After the faults, claims() names exactly the tasks that run, and unsettled() is empty.
  Agreement,
  // No function of the policy throws or stops the clock. After that the policy is not called again.
  NoException,
};

struct BrokenRule {
  Rule rule = Rule::Invariants;
  std::string message;
};

struct GoalOutcome {
  enum class Status : std::uint8_t { Met, Missed, NotJudged };

  std::string goal;
  Status status = Status::NotJudged;
  std::string value;  // The value of the goal's figure. Empty if the goal was not judged.
};

struct StoryEntry {
  Duration at;       // The time since the start of the run.
  std::string task;  // The name of the task that the entry is about. Empty for other entries.
  std::string text;
};

struct Outcome {
  Scenario scenario;
  std::vector<BrokenRule> broken_rules;
  std::vector<GoalOutcome> goals;  // In the order of the scenario.
  // The reasons why the run cannot count as a pass although it may have broken no rule, such as an
  // invalid scenario, a goal that was not judged, or a policy that started no task.
  std::vector<std::string> untested;
  std::vector<StoryEntry> story;  // The first 10,000 entries, in the order of time.
  std::string digest;  // The digest of all events. If the test failed, its replay has it too.

  // Returns true if no rule is broken, all goals are met, and nothing is untested.
  [[nodiscard]] bool passed() const;
  // Lets RC_ASSERT and ASSERT_TRUE take an outcome.
  explicit operator bool() const { return passed(); }
};

// Runs the policy as the framework of the scenario, in this process and on this thread. After the
// faults it waits until the cluster has recovered, for at most about 50 simulated minutes, and
// then watches it for 11 more. The policy must be new, and keeps its last state. Only one run can
// be in progress in a process.
[[nodiscard]] Outcome run(const Scenario& scenario, SchedulerPolicy& policy);

std::ostream& operator<<(std::ostream& out, Rule rule);
// Prints what has failed, the story around the first fault, and the scenario.
std::ostream& operator<<(std::ostream& out, const Outcome& outcome);

}  // namespace meseta::test
