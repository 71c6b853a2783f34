// run() builds the same simulated world as `meseta run --all-checks`, from the same scenario text.
#include <algorithm>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "backends/sim/check/recovery.hpp"
#include "engine/base/check.hpp"
#include "model/reader/reader.hpp"
#include "model/results/outages.hpp"
#include "model/workload/custom_policies.hpp"
#include "model/workload/wants_tasks.hpp"
#include "testing/guarded_policy.hpp"
#include "testing/outcome.hpp"
#include "testing/scenario_text.hpp"
#include "testing/story_writer.hpp"

namespace meseta::test {

namespace {

// The name under which the policy of the current run is registered, because the simulator finds
// custom policies by name. Using a fixed name leaves the framework's own name available for
// add_policy().
constexpr const char* kTestedPolicyName = "lent-by-a-test";

class NoFiles final : public FileReader {
 public:
  Result<std::string> read(const std::string& path) override {
    return refuse("a test cannot read files, such as " + path);
  }
};

GoalOutcome::Status status_of_goal(Recovery::JudgedGoal::Status status) {
  if (status == Recovery::JudgedGoal::Status::Met) return GoalOutcome::Status::Met;
  if (status == Recovery::JudgedGoal::Status::Missed) return GoalOutcome::Status::Missed;
  return GoalOutcome::Status::NotJudged;
}

// Records how many tasks of the framework under test are running over time.
class RunningTasks final : public Checker {
 public:
  void launched(const Run& run, Time /*now*/) override {
    if (run.starts) headcount_.up(run.started);
  }
  void gone(const Run& run, Time now) override {
    if (run.starts) headcount_.down(std::max(now, run.started));
  }

  // Returns the outages so far. The result is empty unless the policy derives from WantsTasks and
  // wants tasks.
  [[nodiscard]] Outage outage(const World& world, const SchedulerPolicy& policy) const {
    const auto* const wants = dynamic_cast<const WantsTasks*>(&policy);
    if (wants == nullptr || wants->wanted_tasks() == 0) return {};
    Headcount headcount = headcount_;
    headcount.set_wanted(world.start(), wants->wanted_tasks());
    return headcount.figures_until(world.end()).outage;
  }

 private:
  Headcount headcount_;
};

// Returns true for an outage goal without `from` or `to`, which is judged over the whole run.
bool is_about_all_outages(const Goal& goal) { return is_about_outages(goal) && !goal.partial(); }

// Returns a message if a permanent fault makes it impossible for any policy to pass, and otherwise
// an empty string.
std::string permanent_fault_message(const World& world) {
  if (world.faults().active() == 0) return "";
  if (world.leader() == nullptr) return "a fault that never heals leaves no master";
  return world.scheduler(0) == nullptr ? "a fault that never heals keeps the framework down" : "";
}

class TestRun {
 public:
  TestRun(const Scenario& scenario, SchedulerPolicy& policy)
      : scenario_(scenario), policy_(policy) {
    [[maybe_unused]] static const bool kAdded = register_policy();
    CHECK(current == nullptr);
    current = this;
  }
  TestRun(const TestRun&) = delete;
  TestRun& operator=(const TestRun&) = delete;
  ~TestRun() { current = nullptr; }

  Outcome run() {
    NoFiles files;
    const auto parsed =
        parse_scenario(scenario_text(scenario_, kTestedPolicyName), "scenario", {}, files);
    if (!parsed) return invalid(parsed.error().message);
    auto goals = parse_goals(*parsed);
    if (!goals) return invalid(goals.error().message);
    goals_ = *std::move(goals);

    Census census(framework_count(*parsed));
    World world(*parsed, census,
                {.seed = parsed->seed, .assembled = true, .checker = &views_, .thorough = true});
    story_.watch(world);
    world.add_checker(story_);
    world.add_checker(running_);
    world.assemble();
    world.run_until(world.start() + first_check_time(scenario_));
    // Wait for the first task. If the faults have kept the policy from launching anything, it would
    // trivially agree with the cluster.
    while (!story_.any_task_started() && !world.over()) {
      world.run_until(world.now() + kRecoveryCheckInterval);
    }
    Recovery recovery(world, census, views_, goals_);
    recovery.wait(world.start() + *parsed->duration);
    recovery.hold(world.start() + *parsed->duration);
    // Check agreement and goals now. The end of the run can fall between a launch and its update,
    // so it is used only for outage goals.
    const Observation look{views_.disagreement(world), recovery.goals()};
    if (std::ranges::any_of(goals_, is_about_all_outages)) world.run();
    Outcome outcome = judge(world, census, look);
    if (!outcome.passed() && !world.over()) {
      // A replay of the failure always runs to the end, and must have the same result. So run to
      // the end here too, and judge again.
      world.run();
      outcome = judge(world, census, {views_.disagreement(world), recovery.goals()});
    }
    outcome.story = story_.story_with(scenario_.faults);
    return outcome;
  }

 private:
  // The state of the cluster and of the goals at one moment.
  struct Observation {
    std::string disagreement;
    std::vector<Recovery::JudgedGoal> goals;
  };

  static bool register_policy() {
    add_policy(kTestedPolicyName, [] {
      CHECK(current != nullptr);
      return guard_policy(current->policy_, current->story_, current->exception_);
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

  [[nodiscard]] std::vector<Recovery::JudgedGoal> judge_goals(const World& world,
                                                              const Observation& look) const {
    using enum Recovery::JudgedGoal::Status;
    std::vector<Recovery::JudgedGoal> judged = look.goals;
    for (std::size_t i = 0; i < goals_.size(); ++i) {
      if (!is_about_all_outages(goals_[i])) continue;
      Summary summary;
      summary.outage = running_.outage(world, policy_);
      summary.frameworks_detail = {{.name = scenario_.framework.name, .outage = summary.outage}};
      const GoalResult result = evaluate(goals_[i], summary);
      judged[i] = {.expr = result.expr,
                   .status = result.met ? Met : Missed,
                   .value = to_text(result.value),
                   .why_not = result.why_unmeasured};
      if (!result.why_unmeasured.empty()) judged[i].status = NotJudged;
    }
    return judged;
  }

  [[nodiscard]] Outcome judge(const World& world, const Census& census,
                              const Observation& look) const {
    Outcome outcome = unjudged();
    outcome.digest = world.dispatcher().digest().hex();
    // After an exception, any other failure would only be a consequence, so report nothing else.
    if (exception_) {
      outcome.broken_rules.push_back({Rule::NoException, *exception_});
      return outcome;
    }
    for (std::string& violation : world.violations()) {
      outcome.broken_rules.push_back({Rule::Invariants, std::move(violation)});
    }
    if (std::string why = permanent_fault_message(world); !why.empty()) {
      outcome.untested.push_back(std::move(why));
      return outcome;
    }
    if (!look.disagreement.empty())
      outcome.broken_rules.push_back({Rule::Agreement, look.disagreement});
    outcome.goals.clear();
    for (const Recovery::JudgedGoal& goal : judge_goals(world, look)) {
      const bool judged = goal.why_not.empty();
      outcome.goals.push_back({goal.expr, status_of_goal(goal.status), judged ? goal.value : ""});
      if (judged) continue;
      outcome.untested.push_back("the goal '" + goal.expr + "' was not evaluated, because " +
                                 goal.why_not);
    }
    if (!story_.any_task_started()) {
      outcome.untested.emplace_back("none of the policy's tasks started");
    }
    // If the policy has called TEARDOWN itself, the framework's removal is expected and is not
    // reported. A fault can restart the framework after the teardown. The master then refuses the
    // framework's subscription, which is not reported either.
    if (story_.has_torn_down()) return outcome;
    for (const Census::Removal& removal : census.removals()) {
      outcome.untested.push_back("the master removed the framework: " + removal.reason.str());
    }
    return outcome;
  }

  static inline TestRun* current = nullptr;

  const Scenario& scenario_;
  SchedulerPolicy& policy_;
  std::vector<Goal> goals_;
  Views views_;
  RunningTasks running_;
  StoryWriter story_;
  std::optional<std::string> exception_;
};

}  // namespace

Outcome run(const Scenario& scenario, SchedulerPolicy& policy) {
  return TestRun(scenario, policy).run();
}

}  // namespace meseta::test
