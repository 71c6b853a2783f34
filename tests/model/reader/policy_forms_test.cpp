// Rate limits and ACLs in the JSON format of Mesos, and the same as YAML.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>

#include "engine/authorizer/acls_json.hpp"
#include "engine/limiter/rate_limits.hpp"
#include "model/reader/reader.hpp"
#include "tests/model/reader/memory_files.hpp"

namespace meseta::policy_forms_test {
namespace {

Result<Scenario> parse(const std::string& policy, std::vector<std::string>* warnings = nullptr) {
  testing::MemoryFiles files;
  return parse_scenario(
      "name: s\nduration: 1h\ncluster: [{name: a, count: 1, resources: cpus:4}]\npolicy:\n" +
          policy,
      "s.yaml", {}, files, warnings);
}

std::string refusal(const std::string& policy) {
  const auto made = parse(policy);
  return made ? "no error" : made.error().message;
}

TEST(PolicyForms, WithoutThemThereAreNoLimitsAndEverybodyMayDoEverything) {
  const auto made = parse("  masters: 1\n");
  ASSERT_TRUE(made) << made.error().message;
  EXPECT_EQ(made->policy.rate_limits, RateLimits{});
  EXPECT_EQ(made->policy.acls, Acls{});
}

TEST(PolicyForms, RateLimitsAreThoseOfTheFlag) {
  const std::string json =
      R"({"limits": [{"principal": "foo", "qps": 55.5, "capacity": 100}, {"principal": "7"}],
          "aggregate_default_qps": 33.3, "aggregate_default_capacity": 1000})";
  const auto made = parse("  rate_limits: " + json + "\n");
  ASSERT_TRUE(made) << made.error().message;
  EXPECT_EQ(made->policy.rate_limits, *parse_rate_limits_json(json));
  const auto yaml = parse(
      "  rate_limits:\n    aggregate_default_qps: 33.3\n    aggregate_default_capacity: 1000\n    "
      "limits:\n      - {principal: foo, qps: 55.5, capacity: 100}\n      - {principal: '7'}\n");
  ASSERT_TRUE(yaml) << yaml.error().message;
  EXPECT_EQ(yaml->policy.rate_limits, made->policy.rate_limits);
}

TEST(PolicyForms, AclsAreThoseOfTheFlag) {
  const std::string json =
      R"({"permissive": false, "run_tasks": [{"principals": {"values": ["foo"]}, )"
      R"("users": {"type": "ANY"}}]})";
  const auto made = parse("  acls: " + json + "\n");
  ASSERT_TRUE(made) << made.error().message;
  EXPECT_EQ(made->policy.acls, *parse_acls_json(json));
}

TEST(PolicyForms, AclsThatMesosHasRemovedHaveNoEffectAndAWarning) {
  std::vector<std::string> warnings;
  const auto made =
      parse("  acls: {permissive: false, get_weights: [], set_quotas: []}\n", &warnings);
  ASSERT_TRUE(made) << made.error().message;
  EXPECT_EQ(made->policy.acls, (Acls{.permissive = false}));
  const std::string place = "s.yaml:5:9: acls.";
  const std::string why = ": this field was removed from Mesos and has no effect; expected ";
  EXPECT_THAT(warnings, ::testing::ElementsAre(place + "get_weights" + why + "view_roles",
                                               place + "set_quotas" + why + "update_quotas"));
}

TEST(PolicyForms, ARefusalNamesTheFieldAndWhereTheFormBegins) {
  EXPECT_EQ(refusal("  rate_limits: {limits: [{principal: a, qps: 0}]}\n"),
            "s.yaml:5:16: rate_limits: limits[0].qps: '0' must be more than 0; expected a value in "
            "the format of the Mesos flag");
  EXPECT_EQ(refusal("  rate_limits: 7\n"),
            "s.yaml:5:16: rate_limits is '7'; expected a map in the format of the Mesos flag");
  EXPECT_THAT(refusal("  acls: {run_task: []}\n"), ::testing::StartsWith("s.yaml:5:9: acls"));
  EXPECT_THAT(refusal("  acls: {run_tasks: [{principals: {values: []}, users: {type: ANY}}]}\n"),
              ::testing::StartsWith("s.yaml:5:9: acls.run_tasks[0].principals"));
}

}  // namespace
}  // namespace meseta::policy_forms_test
