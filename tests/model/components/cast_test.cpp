#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "model/components/scenario_components.hpp"

namespace meseta {
namespace {

using testing::ElementsAre;

TEST(ScenarioComponents, MastersAreToldWhichAgentsMayBeOffered) {
  const MasterOptions plain = master_options({});
  EXPECT_TRUE(plain.allocator.filter_gpu_resources);
  EXPECT_EQ(plain.allocator.region, Text());
  EXPECT_EQ(plain.allocator.whitelist, std::nullopt);
  EXPECT_NE(plain.text_matchers, nullptr);

  PolicySpec policy;
  policy.filter_gpu_resources = false;
  policy.domain = "eu/1";
  policy.whitelist = {"a-0000"};
  const MasterOptions options = master_options(policy);
  EXPECT_FALSE(options.allocator.filter_gpu_resources);
  EXPECT_EQ(options.allocator.region, Text("eu"));
  ASSERT_TRUE(options.allocator.whitelist);
  EXPECT_THAT(*options.allocator.whitelist, ElementsAre(Text("a-0000")));
}

TEST(ScenarioComponents, FrameworksSayWhatTheyKnowOfAndWhatTheyWant) {
  Scenario scenario;
  scenario.cluster = {{.name = "a", .count = 1, .resources = "cpus:1"}};
  FrameworkSpec framework{.name = "f"};
  framework.service = ServiceLoad{};
  framework.capabilities = {.region_aware = true};
  framework.role = "web";
  framework.min_allocatable_resources = "cpus:2";
  framework.offer_constraints = {
      {{{{AttributeSelector::Kind::Zone, {}}, {AttributePredicate::Kind::TextEquals, Text("b")}}}}};
  scenario.frameworks = {framework};
  Census census(1);
  const ScenarioComponents cast(scenario, 1, census);
  const FrameworkInfo& info = *cast.framework(0);
  EXPECT_EQ(info.capabilities, framework.capabilities);
  ASSERT_EQ(info.constraints.roles.size(), 1);
  EXPECT_EQ(info.constraints.roles[0].role, Text("web"));
  EXPECT_EQ(info.constraints.roles[0].groups, framework.offer_constraints);
  ASSERT_EQ(info.smallest_offers.size(), 1);
  EXPECT_EQ(info.smallest_offers[0].role, Text("web"));
  EXPECT_EQ(info.smallest_offers[0].alternatives, *parse_smallest_offers("cpus:2"));
}

}  // namespace
}  // namespace meseta
