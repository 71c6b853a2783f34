#include "backends/sim/check/subject_events.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <string>

namespace meseta {
namespace {

using testing::HasSubstr;
using testing::Not;

std::string events_about(const std::string& failure) {
  Scenario scenario;
  scenario.name = "s";
  scenario.duration = minutes(10);
  scenario.cluster = {{.name = "rack", .count = 2, .resources = "cpus:4;mem:4096"}};
  scenario.frameworks = {{.name = "web"}, {.name = "etl"}};
  for (FrameworkSpec& framework : scenario.frameworks) {
    framework.batch = BatchLoad{.tasks = 40,
                                .task = {.resources = "cpus:1;mem:64"},
                                .duration = Distribution::fixed(seconds(5))};
  }
  Census census(2);
  SubjectEvents events(failure);
  World world(scenario, census, {.observer = &events});
  events.watch(world);
  world.run();
  return events.text();
}

std::ptrdiff_t lines(const std::string& text) { return std::count(text.begin(), text.end(), '\n'); }

TEST(SubjectEvents, AreAboutTheTaskHoweverLongAgo) {
  const std::string text = events_about(
      "600 s after the last fault healed: task 3 of framework 1-0 runs, but the master does not "
      "know about it");
  EXPECT_THAT(text, HasSubstr("run_task{"));
  EXPECT_THAT(text, HasSubstr("sends accept about \"3\""));  // Even if it never arrives.
  EXPECT_THAT(text, HasSubstr("name: \"3\""));
  EXPECT_THAT(text, Not(HasSubstr("name: \"4\"")));
  EXPECT_THAT(text, HasSubstr(" (rack-000"));  // The name of the agent.
}

TEST(SubjectEvents, AreAboutTheNodeIfNoTaskIsNamed) {
  const std::string text = events_about("at 12.5s node 1: it has too much");
  EXPECT_GT(lines(text), 3);
  for (std::size_t at = 0; at < text.size(); at = text.find('\n', at) + 1) {
    EXPECT_THAT(text.substr(at, text.find('\n', at) - at), HasSubstr(" node 1 (rack-0000)"));
  }
}

TEST(SubjectEvents, AreAboutTheFrameworkThatIsNamed) {
  EXPECT_THAT(events_about("framework etl is still waiting: for a sign"), HasSubstr("(etl)"));
}

TEST(SubjectEvents, AreTheLastOfAllIfNothingIsNamed) {
  EXPECT_EQ(lines(events_about("no master is the leader")), SubjectEvents::kKept);
}

}  // namespace
}  // namespace meseta
