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
  // After the faults have healed, the policy's claims() lists exactly the running tasks, and its
  // unsettled() is empty.
  Agreement,
  // No function of the policy throws, and woken() does not keep the clock from advancing. Once this
  // rule is broken, the policy is not called again.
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
  // The measured value that the goal compares. Empty if the goal was not judged.
  std::string value;
};

struct StoryEntry {
  Duration at;       // The time since the start of the run.
  std::string task;  // The name of the task that the entry is about. Empty for other entries.
  std::string text;
};

struct Outcome {
  Scenario scenario;
  std::vector<BrokenRule> broken_rules;
  std::vector<GoalOutcome> goals;  // The result of each goal, in the order of Scenario::goals.
  // The reasons why the run does not pass even if it broke no rule, such as an invalid scenario, a
  // goal that was not judged, or a policy that started no task.
  std::vector<std::string> untested;
  std::vector<StoryEntry> story;  // The first 10,000 events of the run, in chronological order.
  // The digest of all events. If the test failed, a replay of its scenario has the same digest.
  std::string digest;

  // Returns true if no rule is broken, all goals are met, and nothing is untested.
  [[nodiscard]] bool passed() const;
  // Lets RC_ASSERT and ASSERT_TRUE take an outcome.
  explicit operator bool() const { return passed(); }
};

// Runs the policy as the scenario's framework, in this process and on this thread. After the
// faults, the run waits up to about 50 simulated minutes for the cluster to recover, and then
// watches the cluster for 11 more minutes. `policy` must be a new object, and keeps its final state
// afterwards. Only one run can be in progress in a process.
[[nodiscard]] Outcome run(const Scenario& scenario, SchedulerPolicy& policy);

std::ostream& operator<<(std::ostream& out, Rule rule);
// Prints what has failed, the story around the first fault, and the scenario.
std::ostream& operator<<(std::ostream& out, const Outcome& outcome);

}  // namespace meseta::test
