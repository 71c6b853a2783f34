// A custom policy in a simulated cluster.
#include <gtest/gtest.h>

#include <memory>
#include <utility>

#include "backends/sim/check/trial.hpp"
#include "backends/sim/world.hpp"
#include "engine/resources/text_form.hpp"
#include "model/workload/custom_policies.hpp"
#include "model/workload/task_script.hpp"

namespace meseta {
namespace {

// Declines all offers and is finished after `Wanted` of them.
template <int Wanted>
class Window final : public SchedulerPolicy {
 public:
  void offered(std::span<const Offer> offers, Time, Calls& calls) override {
    ++seen_;
    for (const Offer& offer : offers) calls.decline({.offers = {offer.id}});
  }
  void update(const StatusUpdate&, Time, Calls&) override {}
  [[nodiscard]] std::vector<Reconcile::Claim> claims() const override { return {}; }
  [[nodiscard]] std::string unsettled() const override {
    return seen_ < Wanted ? "it has not seen enough" : "";
  }

 private:
  int seen_ = 0;
};

// Runs one task and does not learn that its framework was removed.
class Keeper final : public SchedulerPolicy {
 public:
  void offered(std::span<const Offer> offers, Time, Calls& calls) override {
    const Offer& offer = offers.front();
    if (!tasks_.empty()) return calls.decline({.offers = {offer.id}});
    tasks_ = {{Text("t"), offer.agent}};
    calls.accept(
        launch_on({offer.id}, {make_ref(TaskInfo{
                                  .name = Text("t"),
                                  .agent = offer.agent,
                                  .resources = make_ref(*parse_resources("cpus:1")),
                                  .payload = encode({.outcome = TaskScript::Outcome::Hang}),
                              })}));
  }
  void update(const StatusUpdate& status, Time, Calls&) override {
    if (is_terminal(status.state)) tasks_.clear();
  }
  [[nodiscard]] std::vector<Reconcile::Claim> claims() const override { return tasks_; }

 private:
  std::vector<Reconcile::Claim> tasks_;
};

Trial trial_of(const std::string& policy, std::vector<FaultSpec> faults = {}) {
  Scenario scenario;
  scenario.name = "s";
  scenario.duration = minutes(1);
  scenario.cluster = {{.name = "rack", .count = 2, .resources = "cpus:4;mem:4096"}};
  scenario.frameworks = {{.name = "f", .policy = policy}};
  scenario.faults = std::move(faults);
  return run_trial({.scenario = scenario, .kinds = {}}, {});
}

TEST(OwnPolicy, MustBeSettledSomeTimeAfterAllWasHealed) {
  add_policy("patient", [] { return std::make_unique<Window<30>>(); });
  add_policy("insatiable", [] { return std::make_unique<Window<1'000'000>>(); });

  const Trial patient = trial_of("patient");
  EXPECT_TRUE(patient.failures.empty()) << patient.failures.front();
  EXPECT_GT(patient.simulated, minutes(1));

  const Trial insatiable = trial_of("insatiable");
  ASSERT_EQ(insatiable.failures.size(), 1);
  EXPECT_NE(
      insatiable.failures[0].find("healed: framework f is still waiting: it has not seen enough"),
      std::string::npos)
      << insatiable.failures[0];
}

TEST(OwnPolicy, NothingIsExpectedOfAFrameworkThatHasEnded) {
  add_policy("keeper", [] { return std::make_unique<Keeper>(); });

  const Trial trial = trial_of(
      "keeper",
      {{.kind = FaultSpec::Kind::Crash, .at = seconds(30), .heal = seconds(5), .framework = "f"}});
  EXPECT_TRUE(trial.failures.empty()) << trial.failures.front();
}

// Records the launch latencies.
class Latencies final : public Census {
 public:
  Latencies() : Census(1) {}
  std::vector<Duration> latencies;
  std::vector<Duration> waits;

 private:
  void on_start(std::uint32_t, Duration latency) override { latencies.push_back(latency); }
  void on_launch(std::uint32_t, Duration waited) override { waits.push_back(waited); }
};

TEST(OwnPolicy, ItsTasksAreCounted) {
  add_policy("counted", [] { return std::make_unique<Keeper>(); });
  Scenario scenario;
  scenario.name = "s";
  scenario.duration = minutes(10);
  scenario.cluster = {{.name = "rack", .count = 2, .resources = "cpus:4;mem:4096"}};
  scenario.frameworks = {{.name = "f", .policy = "counted"}};
  scenario.faults = {{.kind = FaultSpec::Kind::Lose, .at = minutes(1), .agents = "rack"}};
  Latencies census;
  World world(scenario, census, {});
  world.run_until(world.start() + seconds(30));
  EXPECT_EQ(census.total().submitted, 1);
  EXPECT_EQ(census.total().running, 1);
  ASSERT_EQ(census.latencies.size(), 1);
  EXPECT_GT(census.latencies[0], Duration{});
  EXPECT_TRUE(census.waits.empty());  // Nobody knows when it wanted the task.
  world.run();

  EXPECT_EQ(census.total().running, 0);
  EXPECT_EQ(census.total().lost, 1);
}

TEST(OwnPolicyDeathTest, EachNameIsAddedOnce) {
  add_policy("twin", [] { return std::make_unique<Window<1>>(); });
  EXPECT_DEATH(add_policy("twin", [] { return std::make_unique<Window<2>>(); }), "is_new");
}

}  // namespace
}  // namespace meseta
