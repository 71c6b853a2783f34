// Which profile a scenario has, and what a profile can say.
#include "model/reader/cost_profile.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "model/reader/reader.hpp"
#include "tests/model/reader/memory_files.hpp"

namespace meseta::cost_profile_test {
namespace {

using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::StartsWith;

constexpr const char* kFile =
    "costs:\n  update: {base: 2.5us}\n  accept: {per_item: 1s, per_1000_agents: 3ns}\n";
const CostProfile kOfFile{{"accept", {}, seconds(1), nanoseconds(3)},
                          {"update", nanoseconds(2'500), {}, {}}};

Result<Scenario> parse(const std::string& costs, const std::vector<std::string>& overrides = {},
                       const std::string& file = kFile) {
  testing::MemoryFiles files({{"plans/p.yaml", file}});
  return parse_scenario(
      costs +
          "\nname: s\nduration: 1h\ncluster: [{name: a, count: 1, resources: cpus:4}]\n"
          "frameworks: [{name: f, service: {instances: 1, task: {resources: cpus:1}}}]\n",
      "plans/s.yaml", overrides, files);
}

CostProfile profile(const std::string& costs, const std::vector<std::string>& overrides = {}) {
  return parse(costs, overrides).value().costs.master;
}

std::string error(const std::string& file) {
  const auto made = parse("costs: {profile: p.yaml}", {}, file);
  return made ? "" : made.error().message;
}

TEST(CostProfile, TheDefaultIsActiveUnlessTheScenarioHasCostsOfItsOwn) {
  ASSERT_GE(default_cost_profile().size(), 14U);
  EXPECT_EQ(profile(""), default_cost_profile());
  EXPECT_EQ(profile("costs: {inbox_max: 10}"), default_cost_profile());
  EXPECT_THAT(profile("costs: {profile: none}"), IsEmpty());
  EXPECT_THAT(profile("costs: {receive: 0s}"), IsEmpty());
  EXPECT_THAT(profile("", {"costs.handle.ack=1us"}), IsEmpty());
  EXPECT_EQ(profile("costs: {receive: 1us, profile: default}"), default_cost_profile());
}

TEST(CostProfile, APathIsRelativeToWhereItIsWritten) {
  EXPECT_EQ(profile("costs: {profile: p.yaml}"), kOfFile);
  EXPECT_EQ(profile("", {"costs.profile=plans/p.yaml"}), kOfFile);
  EXPECT_THAT(parse("costs: {profile: None}").error().message,
              StartsWith("plans/s.yaml:1:18: cannot read plans/None"));
}

TEST(CostProfile, ErrorsNameTheirPlace) {
  EXPECT_THAT(
      error("costs: {acept: {base: 1us}}"),
      StartsWith("plans/p.yaml:1:9: unknown key 'acept' in costs (did you mean 'accept'?)"));
  EXPECT_THAT(error("costs: {ack: 1us}"), HasSubstr(":1:14: ack is '1us'; expected a map"));
  EXPECT_THAT(error("costs: {ack: {bsae: 1us}}"), HasSubstr("unknown key 'bsae' in ack"));
  for (const std::string value : {"1000000001ns", "-1us", "5", "[1us]", ""}) {
    EXPECT_THAT(error("costs:\n  ack:\n    base: " + value), HasSubstr("from 0s to 1s")) << value;
  }
  EXPECT_THAT(error("machine: x"), HasSubstr("has no key 'costs'"));
  EXPECT_THAT(error("- 1"), HasSubstr("the profile is a list"));
  EXPECT_THAT(error(""), StartsWith("plans/p.yaml:"));
}

}  // namespace
}  // namespace meseta::cost_profile_test
