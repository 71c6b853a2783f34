// Custom policies that decide about the load of a scenario, and their invariants.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <map>
#include <memory>
#include <string>
#include <vector>

#include "backends/sim/check/trial.hpp"
#include "backends/sim/world.hpp"
#include "model/workload/custom_policies.hpp"

namespace meseta::deciding_policy_test {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;

// Launches the newest tasks first, and at most `per_agent` on each agent. It promises that at most
// `promise` tasks run.
class Newest final : public TaskPolicy {
 public:
  explicit Newest(Parameters& given)
      : per_agent_(given.integer("per_agent", {.preset = 1})),
        promise_(given.integer("promise", {.preset = 1000})) {}

  void decide(Round& round) override {
    for (auto task = round.waiting().rbegin(); task != round.waiting().rend(); ++task) {
      for (std::size_t offer = 0; offer < round.offers(); ++offer) {
        if (round.tasks_on(offer) < per_agent_ && round.launch(*task, offer)) ++running_;
      }
    }
  }
  void ended(std::uint32_t, TaskState, Time) override { --running_; }
  [[nodiscard]] std::string violated() const override {
    return running_ > promise_ ? "too many\nrun" : "";
  }

 private:
  std::int64_t per_agent_;
  std::int64_t promise_;
  std::int64_t running_ = 0;
};

class SmallestJob final : public JobPolicy {
  std::int64_t rank(const TraceJob& job) override { return job.tasks; }
};

class Complains final : public SchedulerPolicy, public Invariants {
  void offered(std::span<const Offer>, Time, Calls&) override { offered_ = true; }
  void update(const StatusUpdate&, Time, Calls&) override {}
  [[nodiscard]] std::vector<Reconcile::Claim> claims() const override { return {}; }
  [[nodiscard]] std::string violated() const override { return offered_ ? "an offer came" : ""; }

  bool offered_ = false;
};

// Notes the waits in whole seconds, and the launches.
class Watch final : public Census, public Checker {
 public:
  Watch() : Census(1) {}
  void launched(const Run& run, Time now) override {
    starts[run.task.name.str()] = now.ns / seconds(1).ns;
    cards += run.task.resources->gpus().milli;
  }

  std::vector<std::int64_t> waits;
  std::vector<std::optional<Obstacle>> reasons;
  std::map<std::string, std::int64_t> starts;
  std::int64_t cards = 0;

 private:
  void on_launch(std::uint32_t, Duration waited) override { waits.push_back(waited / seconds(1)); }
  void on_wait(const Wait& wait) override { reasons.push_back(wait.main); }
};

class DecidingPolicy : public ::testing::Test {
 protected:
  static void SetUpTestSuite() {
    add_policy("newest", [](Parameters& given) { return std::make_unique<Newest>(given); });
    add_policy("smallest", [](Parameters&) { return std::make_unique<SmallestJob>(); });
    add_policy("complains", [] { return std::make_unique<Complains>(); });
  }

  DecidingPolicy() {
    scenario_.name = "s";
    scenario_.cluster = {{.name = "rack", .count = 2, .resources = "cpus:4;mem:4096;gpus:2"}};
    scenario_.frameworks = {{.name = "f",
                             .failover_timeout = hours(1),
                             .batch = BatchLoad{.tasks = 4,
                                                .task = {.resources = "cpus:1"},
                                                .duration = Distribution::fixed(seconds(100))},
                             .policy = "newest"}};
  }

  std::vector<std::string> run() {
    World world(scenario_, watch_, {.assembled = true, .checker = &watch_});
    world.run();
    return world.violations();
  }

  Scenario scenario_;
  Watch watch_;
};

TEST_F(DecidingPolicy, SeesTheTasksByPriorityAndThenByAge) {
  scenario_.cluster[0].count = 1;
  scenario_.traces.emplace_back();
  for (const auto& [name, priority] :
       {std::pair("c", -2), {"e", -3}, {"a", -1}, {"d", -2}, {"b", -1}}) {
    scenario_.traces[0].jobs.push_back(
        {.name = name, .cpus_milli = 1000, .duration = seconds(100), .priority = priority});
  }
  scenario_.frameworks[0].batch.reset();
  scenario_.frameworks[0].trace = TraceLoad{.jobs = {0, 1, 2, 3, 4}};
  EXPECT_THAT(run(), ElementsAre());

  std::vector<std::int64_t> turns;
  turns.reserve(watch_.starts.size());
  for (const auto& [name, start] : watch_.starts) turns.push_back(start / 100);
  EXPECT_THAT(turns, ElementsAre(4, 3, 2, 1, 0));
  EXPECT_EQ(watch_.reasons.size(), 4);
}

TEST_F(DecidingPolicy, PlacesTheTasksOfTheScenarioWhichAreMeasured) {
  EXPECT_THAT(run(), ElementsAre());
  EXPECT_EQ(watch_.total().submitted, 4);
  EXPECT_EQ(watch_.total().finished, 4);
  EXPECT_LT(watch_.starts["2"] + 90, watch_.starts["1"]);
  EXPECT_THAT(watch_.waits, ElementsAre(0, 0, 100, 100));
  EXPECT_THAT(watch_.reasons, ElementsAre(Obstacle::HeldBack, Obstacle::HeldBack));
}

TEST_F(DecidingPolicy, SeesAJobOnlyWhenTheOneBeforeItHasEnded) {
  const TraceJob job{.cpus_milli = 1000, .duration = seconds(100)};
  std::vector<TraceJob>& jobs = scenario_.traces.emplace_back().jobs = {job, job};
  jobs[0].name = "second";
  jobs[0].after = {1};
  jobs[1].name = "first";
  for (const auto& [policy, start] :
       {std::pair("newest", TraceLoad::Start::Apart), {"smallest", TraceLoad::Start::Easy}}) {
    scenario_.frameworks = {
        {.name = "f", .trace = TraceLoad{.jobs = {0, 1}, .start = start}, .policy = policy}};
    Watch watch;
    World(scenario_, watch, {.assembled = true, .checker = &watch}).run();

    EXPECT_EQ((watch.starts["second"] - watch.starts["first"]) / 10, 10) << policy;
    EXPECT_THAT(watch.waits, ElementsAre(0, 0)) << policy;
  }
}

TEST_F(DecidingPolicy, GetsItsParameters) {
  scenario_.frameworks[0].parameters = {{"per_agent", "2"}};
  run();
  EXPECT_THAT(watch_.waits, ElementsAre(0, 0, 0, 0));
}

TEST_F(DecidingPolicy, ARunEndsIfThePolicyLaunchesNothing) {
  scenario_.frameworks[0].parameters = {{"per_agent", "0"}};
  run();
  EXPECT_EQ(watch_.total().pending, 4);
}

TEST_F(DecidingPolicy, AnInvariantIsReportedEachTimeItCeasesToHold) {
  scenario_.frameworks[0].parameters = {{"promise", "0"}};
  scenario_.frameworks[0].batch->arrivals = {.kind = Arrivals::Kind::Every, .interval = minutes(5)};
  const std::vector<std::string> violations = run();
  ASSERT_EQ(violations.size(), 4);
  EXPECT_THAT(violations[0], HasSubstr("policy: framework f: too many run"));
}

TEST_F(DecidingPolicy, ASchedulerPolicyCanHaveInvariantsWhichFailATrial) {
  scenario_.duration = minutes(1);
  scenario_.frameworks = {{.name = "f", .policy = "complains"}};
  EXPECT_THAT(run_trial({.scenario = scenario_, .kinds = {}}, {}).failures,
              ElementsAre(HasSubstr("an offer came")));
}

TEST_F(DecidingPolicy, AServiceSurvivesFaults) {
  scenario_.duration = minutes(10);
  scenario_.frameworks[0].batch.reset();
  scenario_.frameworks[0].service = {.instances = 2, .task = {.resources = "cpus:1"}};
  using Kind = FaultSpec::Kind;
  for (scenario_.seed = 1; scenario_.seed <= 30; ++scenario_.seed) {
    const Trial trial = run_trial({.scenario = scenario_, .kinds = {Kind::Lose, Kind::Crash}}, {});
    EXPECT_THAT(trial.failures, ElementsAre()) << "seed " << scenario_.seed;
  }
}

TEST_F(DecidingPolicy, AJobPolicyOrdersParallelJobsWithCards) {
  scenario_.traces.emplace_back();
  for (const std::uint32_t tasks : {4U, 3U, 2U}) {
    scenario_.traces[0].jobs.push_back({.name = "of-" + std::to_string(tasks),
                                        .tasks = tasks,
                                        .cpus_milli = 1000,
                                        .cards = 1,
                                        .card_milli = 600,
                                        .duration = seconds(100)});
  }
  scenario_.frameworks = {{.name = "f",
                           .trace = TraceLoad{.jobs = {0, 1, 2}, .start = TraceLoad::Start::Easy},
                           .policy = "smallest"}};
  EXPECT_THAT(run(), ElementsAre());
  EXPECT_THAT(watch_.waits, ElementsAre(0, 0, 100, 100, 100, 200, 200, 200, 200));
  EXPECT_EQ(watch_.cards, 9 * 600);
  EXPECT_EQ(watch_.total().finished, 9);
}

}  // namespace
}  // namespace meseta::deciding_policy_test
