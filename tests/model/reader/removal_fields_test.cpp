// The fields of a scenario that limit the number and the rate of removed agents.
#include <gtest/gtest.h>

#include <string>

#include "model/reader/reader.hpp"
#include "tests/model/reader/memory_files.hpp"

namespace meseta::removal_fields_test {
namespace {

Result<Scenario> parse(const std::string& policy) {
  testing::MemoryFiles files;
  return parse_scenario(
      "name: s\nduration: 1h\ncluster: [{name: a, count: 1, resources: cpus:4}]\npolicy: {" +
          policy + "}\n",
      "s.yaml", {}, files);
}

TEST(RemovalFields, AllAgentsMayBeGivenUpAtOnceUnlessSaidOtherwise) {
  const auto made = parse("");
  ASSERT_TRUE(made) << made.error().message;
  EXPECT_EQ(made->policy.recovery_agent_removals_per_million, 1'000'000);
  EXPECT_EQ(made->policy.agent_removal_interval, std::nullopt);
}

TEST(RemovalFields, AShareAndAnIntervalMayBeGiven) {
  const auto made = parse("recovery_agent_removal_limit: 2.5%, agent_removal_interval: 10mins");
  ASSERT_TRUE(made) << made.error().message;
  EXPECT_EQ(made->policy.recovery_agent_removals_per_million, 25'000);
  EXPECT_EQ(made->policy.agent_removal_interval, minutes(10));
}

TEST(RemovalFields, TheIntervalIsBetweenAMillisecondAndAnHour) {
  EXPECT_TRUE(parse("agent_removal_interval: 1ms"));
  EXPECT_TRUE(parse("agent_removal_interval: 1h"));
  EXPECT_FALSE(parse("agent_removal_interval: 999us"));
  EXPECT_FALSE(parse("agent_removal_interval: 61m"));
  EXPECT_FALSE(parse("recovery_agent_removal_limit: 101%"));
}

}  // namespace
}  // namespace meseta::removal_fields_test
