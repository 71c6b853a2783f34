// run() builds the same world as `meseta run --all-checks`, from the same text.
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "backends/sim/check/recovery.hpp"
#include "engine/base/check.hpp"
#include "model/reader/reader.hpp"
#include "model/workload/custom_policies.hpp"
#include "testing/guarded_policy.hpp"
#include "testing/outcome.hpp"
#include "testing/scenario_text.hpp"
#include "testing/story_writer.hpp"

namespace meseta::test {

namespace {

// The simulator finds custom policies by name. This name stands for the policy of the present run,
// and leaves the framework's own name free for add_policy().
constexpr const char* kLentPolicy = "lent-by-a-test";

class NoFiles final : public FileReader {
 public:
  Result<std::string> read(const std::string& path) override {
    return refuse("a test reads no files, such as " + path);
  }
};

GoalOutcome::Status status_of_goal(Recovery::JudgedGoal::Status status) {
  if (status == Recovery::JudgedGoal::Status::Met) return GoalOutcome::Status::Met;
  if (status == Recovery::JudgedGoal::Status::Missed) return GoalOutcome::Status::Missed;
  return GoalOutcome::Status::NotJudged;
}

class TestRun {
 public:
  TestRun(const Scenario& scenario, SchedulerPolicy& policy)
      : scenario_(scenario), policy_(policy) {
    [[maybe_unused]] static const bool kAdded = add_lent_policy();
    CHECK(present == nullptr);
    present = this;
  }
  TestRun(const TestRun&) = delete;
  TestRun& operator=(const TestRun&) = delete;
  ~TestRun() { present = nullptr; }

  Outcome run() {
    NoFiles files;
    const auto parsed =
        parse_scenario(scenario_text(scenario_, kLentPolicy), "scenario", {}, files);
    if (!parsed) return invalid(parsed.error().message);
    auto goals = parse_goals(*parsed);
    if (!goals) return invalid(goals.error().message);

    Census census(framework_count(*parsed));
    World world(*parsed, census,
                {.seed = parsed->seed, .assembled = true, .checker = &views_, .thorough = true});
    story_.watch(world);
    world.add_checker(story_);
    world.assemble();
    world.run_until(world.start() + first_look(scenario_));
    // A policy that the faults have kept from launching would agree with the cluster at once.
    while (!story_.any_task_started() && !world.over()) {
      world.run_until(world.now() + kRecoveryLookInterval);
    }
    Recovery recovery(world, census, views_, *std::move(goals));
    recovery.wait(world.start() + *parsed->duration);
    Outcome outcome = judge(world, census, recovery);
    if (!outcome.passed() && !world.over()) {
      world.run();  // The replay of a failure cannot end early, and must have the same result.
      outcome = judge(world, census, recovery);
    }
    outcome.story = story_.story_with(scenario_.faults);
    return outcome;
  }

 private:
  static bool add_lent_policy() {
    add_policy(kLentPolicy, [] {
      CHECK(present != nullptr);
      return guard_policy(present->policy_, present->story_, present->exception_);
    });
    return true;
  }

  // Returns an outcome in which nothing is judged yet.
  [[nodiscard]] Outcome unjudged() const {
    Outcome outcome{.scenario = scenario_};
    for (const std::string& goal : scenario_.goals) outcome.goals.push_back({.goal = goal});
    return outcome;
  }

  [[nodiscard]] Outcome invalid(const std::string& message) const {
    Outcome outcome = unjudged();
    outcome.untested.push_back("the scenario is invalid: " + message);
    return outcome;
  }

  [[nodiscard]] Outcome judge(const World& world, const Census& census,
                              const Recovery& recovery) const {
    Outcome outcome = unjudged();
    outcome.digest = world.dispatcher().digest().hex();
    const std::string disagreement = views_.disagreement(world);
    // All that follows an exception would only be its consequence.
    if (exception_) {
      outcome.broken_rules.push_back({Rule::NoException, *exception_});
      return outcome;
    }
    for (std::string& violation : world.violations()) {
      outcome.broken_rules.push_back({Rule::Invariants, std::move(violation)});
    }
    if (!disagreement.empty()) outcome.broken_rules.push_back({Rule::Agreement, disagreement});
    outcome.goals.clear();
    for (const Recovery::JudgedGoal& goal : recovery.goals()) {
      const bool judged = goal.why_not.empty();
      outcome.goals.push_back({goal.expr, status_of_goal(goal.status), judged ? goal.value : ""});
      if (judged) continue;
      outcome.untested.push_back("the goal '" + goal.expr + "' is not judged, because " +
                                 goal.why_not);
    }
    if (!story_.any_task_started()) {
      outcome.untested.emplace_back("no task of the policy has started");
    }
    for (const Census::Removal& removal : census.removals()) {
      outcome.untested.push_back("the master has ended the framework: " + removal.reason.str());
    }
    return outcome;
  }

  static inline TestRun* present = nullptr;

  const Scenario& scenario_;
  SchedulerPolicy& policy_;
  Views views_;
  StoryWriter story_;
  std::optional<std::string> exception_;
};

}  // namespace

Outcome run(const Scenario& scenario, SchedulerPolicy& policy) {
  return TestRun(scenario, policy).run();
}

}  // namespace meseta::test
