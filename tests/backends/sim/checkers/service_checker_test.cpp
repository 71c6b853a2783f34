#include "backends/sim/checkers/service_checker.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "backends/sim/check/trial.hpp"
#include "backends/sim/world.hpp"
#include "model/scenario/fault_kinds.hpp"

namespace meseta::service_checker_test {
namespace {

using services::Change;
using testing::HasSubstr;

// A service that is updated, scaled, updated to a version that is unhealthy, and rolled back. It
// depends on a job.
Scenario busy_services() {
  services::ServiceSpec web{"web", {.resources = "cpus:1"}, {.instances = 4}};
  web.task.health = {CheckKind::Command, "true", 0, seconds(20), seconds(5), seconds(10), 1};
  web.task.spread = "hostname";
  web.terms.update.at_once = 2;
  web.terms.depends_on = {"prepare"};
  const services::ServiceSpec job{"prepare", {.resources = "cpus:1"}, {.job = true, .retries = 9}};
  const services::Behavior sick{.outcome = services::Behavior::Outcome::Unhealthy};
  Scenario scenario{.name = "services", .duration = minutes(8)};
  scenario.cluster = {{.name = "a", .count = 3, .resources = "cpus:4;mem:1024"}};
  scenario.policy.masters = 2;
  scenario.frameworks = {
      {.name = services::kFrameworkName,
       .failover_timeout = hours(1),
       .checkpoint = true,
       .policy = FrameworkSpec::kServices,
       .changes = {
           {.stack = {.services = {web, job}}},
           {.kind = Change::Kind::Restart, .subjects = {{"web"}}, .at = minutes(1)},
           {.kind = Change::Kind::Scale, .subjects = {{"web", 3}}, .at = minutes(2)},
           {.kind = Change::Kind::Restart, .subjects = {{"web", 0, sick}}, .at = minutes(3)},
           {.kind = Change::Kind::Rollback, .subjects = {{"web"}}, .at = minutes(7)}}}};
  return scenario;
}

TEST(ServicesUnderFaults, KeepTheirBoundsAndConverge) {
  TrialRequest request{.scenario = busy_services()};
  for (const FaultKind& kind : fault_kinds()) request.kinds.push_back(kind.kind);
  for (request.scenario.seed = 1; request.scenario.seed <= 100; ++request.scenario.seed) {
    const Trial trial = run_trial(request, {});
    EXPECT_THAT(trial.failures, testing::IsEmpty()) << "seed " << trial.seed;
  }
}

// The checker is told of a framework that does what the policy would not.
class ServiceCheckerTest : public testing::Test {
 protected:
  ServiceCheckerTest() {
    world_.run_until(world_.start() + seconds(30));
    checker_.report_to(violations_);
    hear(Boot{.role = Boot::Role::Scheduler});
    hear(Subscribed{});
  }

  template <class T>
  void hear(T message) {
    checker_.handled({.target = {1}, .event = {bodies_.make(std::move(message)), session_, {}}}, {},
                     {});
  }
  template <class T>
  std::string send(T call) {
    const Want want{.body = bodies_.make(std::move(call))};
    checker_.handled({.target = {1}, .event = {bodies_.make(Alarm{}), {}, {}}}, {&want, 1}, {});
    return violations_.found() == 0 ? "" : violations_.texts().back();
  }
  std::string launch(const std::string& task) {
    std::string found = send(launch_on({}, {make_ref(TaskInfo{.name = Text(task)})}));
    tell(task, TaskState::Running);
    return found;
  }
  void launch_up_to(int last) {
    for (int i = 1; i <= last; ++i) EXPECT_EQ(launch("web." + std::to_string(i)), "");
  }
  void tell(const std::string& task, TaskState state) {
    hear(UpdateForward{{.task = Text(task), .state = state}});
  }

  Scenario scenario_ = busy_services();
  Census census_{1};
  World world_{scenario_, census_, {}};
  Bodies bodies_;
  SessionId session_{1};
  Violations violations_{{}};
  ServiceChecker checker_{world_.cast()};
};

TEST_F(ServiceCheckerTest, FindsOneInstanceTooMany) {
  launch_up_to(6);
  tell("web.1", TaskState::Unreachable);
  EXPECT_EQ(launch("web.7"), "");
  EXPECT_THAT(launch("web.8"), HasSubstr("there are 7 instances; at most 6 are allowed"));
}

TEST_F(ServiceCheckerTest, FindsAKillOfAnInstanceThatIsNeeded) {
  launch_up_to(5);
  EXPECT_EQ(send(Kill{Text("web.1")}), "");
  EXPECT_THAT(send(Kill{Text("web.2")}), HasSubstr("3 healthy instances; at least 4 are required"));
}

TEST_F(ServiceCheckerTest, HealthFromAnEarlierSubscriptionDoesNotCount) {
  launch_up_to(5);
  session_ = {2};
  hear(Subscribed{});
  EXPECT_THAT(send(Kill{Text("web.1")}), HasSubstr("0 healthy instances"));
}

TEST_F(ServiceCheckerTest, FindsTasksThatAreNotWanted) {
  EXPECT_THAT(launch("db.1"), HasSubstr("is launched, but not wanted"));
  const services::State& state = *world_.cast().services();
  EXPECT_EQ(unconverged(state, {Text("db.1")}), "task db.1 runs, but is not wanted");
  EXPECT_EQ(unconverged(state, {Text("web.2")}), "service web runs 1 instances, not 4");
}

}  // namespace
}  // namespace meseta::service_checker_test
