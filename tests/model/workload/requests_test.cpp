#include "model/workload/requests.hpp"

#include <gtest/gtest.h>

#include "engine/scheduler/driver.hpp"
#include "model/workload/batch.hpp"
#include "model/workload/runner.hpp"
#include "model/workload/trace_replay.hpp"
#include "tests/builders/accept.hpp"
#include "tests/builders/framework.hpp"
#include "tests/builders/offer.hpp"
#include "tests/builders/subscription.hpp"

namespace meseta::requests_test {
namespace {

constexpr SessionId kSession{31};

class RunnerOnDemand : public testing::Test {
 protected:
  void begin(std::unique_ptr<Load> load) {
    runner_.emplace(Runner::Options{.on_demand = Text("dev")}, std::move(load), classes_, census_);
    driver_.emplace(Driver::Options{.info = make_ref(framework_info())}, *runner_);
    stage_.enter(*driver_);
    subscribe(stage_, kSession);
  }
  void begin(std::uint32_t tasks) {
    const Batch::Options options{.tasks = tasks,
                                 .demand = {resources("cpus:1;mem:512")},
                                 .duration = Distribution::fixed(seconds(60))};
    begin(std::make_unique<Batch>(options, Choices(1), 0));
  }

  Stage stage_;
  AgentClasses classes_;
  Census census_{1};
  std::vector<TraceJob> jobs_;
  std::optional<Runner> runner_;
  std::optional<Driver> driver_;
};

// `name x count` for each shape of the only call, or `none`.
std::string requested(const Stage& stage) {
  const auto calls = stage.said<RequestOffers>();
  if (calls.empty()) return "none";
  std::string all;
  for (const auto& [shape, count] : calls.at(0).demand.shapes) {
    all += shape->name.str() + "x" + std::to_string(count) + " ";
  }
  return all;
}

Offers copies_of(const char* shape, std::uint32_t agent, const char* amounts) {
  Offers message{{offer({.number = agent, .left = amounts})}};
  message.offers[0].shape = Text(shape);
  return message;
}

TEST_F(RunnerOnDemand, AsksAgainOnlyIfTheMasterCannotKnowTheCount) {
  begin(3);
  EXPECT_EQ(requested(stage_), "0x3 ");
  stage_.say(kSession, copies_of("0", 1, "cpus:2;mem:1024"));
  EXPECT_EQ(tasks_of(stage_.said<Accept>().at(0)).size(), 2U);
  EXPECT_EQ(requested(stage_), "none");
  stage_.say(kSession, UpdateForward{{.task = Text("0"), .state = TaskState::Dropped}});
  EXPECT_EQ(requested(stage_), "0x2 ");
  stage_.say(kSession, copies_of("0", 2, "cpus:3;mem:1536"));
  EXPECT_EQ(requested(stage_), "0x0 ");
  EXPECT_TRUE(stage_.said<Suppress>().empty());
}

TEST_F(RunnerOnDemand, UsesTheReservationsThatItIsOffered) {
  begin(1);
  stage_.say(kSession, copies_of("0", 1, "cpus(dev):1;mem:512"));
  EXPECT_EQ(*tasks_of(stage_.said<Accept>().at(0)).at(0)->resources,
            resources("cpus(dev):1;mem:512"));
}

TEST_F(RunnerOnDemand, AsksForTheLongestWaitingShapesThatFitIntoACall) {
  std::vector<std::uint32_t> which;
  for (std::uint32_t i = 0; i < 1025; ++i) {
    jobs_.push_back({.name = "job" + std::to_string(i), .cpus_milli = 2000 - i});
    which.push_back(i);
  }
  begin(std::make_unique<TraceReplay>(jobs_, which));
  EXPECT_TRUE(requested(stage_).ends_with(" 1022x1 1023x1 "));
  stage_.say(kSession, copies_of("1", 1, "cpus:1.999"));
  EXPECT_EQ(tasks_of(stage_.said<Accept>().at(0)).at(0)->name, Text("job1"));
  EXPECT_TRUE(requested(stage_).starts_with("0x1 2x1 "));
  EXPECT_TRUE(requested(stage_).ends_with(" 1024x1 "));
}

}  // namespace
}  // namespace meseta::requests_test
