// The fields of a scenario for custom policies and parallel jobs.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <memory>
#include <string>

#include "engine/resources/text_form.hpp"
#include "model/reader/reader.hpp"
#include "model/workload/custom_policies.hpp"
#include "tests/model/reader/memory_files.hpp"

namespace meseta::custom_policy_fields_test {
namespace {

using ::testing::HasSubstr;

class OwnTasks final : public SchedulerPolicy {
  void offered(std::span<const Offer>, Time, Calls&) override {}
  void update(const StatusUpdate&, Time, Calls&) override {}
  [[nodiscard]] std::vector<Reconcile::Claim> claims() const override { return {}; }
};
class Places final : public TaskPolicy {
  void decide(Round&) override {}
};
class Orders final : public JobPolicy {
  std::int64_t rank(const TraceJob&) override { return 0; }
};

constexpr const char* kBatch = "batch: {tasks: 1, task: {resources: cpus:1}, duration: 1s}";

// The framework is in line 5.
Result<Scenario> parse(const std::string& fields, const std::vector<std::string>& overrides = {}) {
  if (custom_policies().empty()) {
    add_policy("own", [] { return std::make_unique<OwnTasks>(); });
    add_policy("orders", [](Parameters&) { return std::make_unique<Orders>(); });
    add_policy("places", [](Parameters& given) {
      (void)given.integer("depth", {.preset = 2, .min = 1, .max = 8});
      return std::make_unique<Places>();
    });
  }
  testing::MemoryFiles files({{"./l", "1 0 0 5 2 -1 -1 2 9 -1 1 1 1 -1 1 1 -1 -1\n"},
                              {"l", "1 0 0 5 2 -1 -1 2 9 -1 1 1 1 -1 1 1 -1 -1\n"}});
  return parse_scenario(
      "name: s\ncluster: [{name: a, count: 1, resources: cpus:4}]\n"
      "traces: [{name: t, format: swf, dir: ., jobs: l}]\nframeworks:\n  - {name: f, " +
          fields + "}\n",
      "s.yaml", overrides, files);
}

std::string refusal(const std::string& fields) {
  const auto made = parse(fields);
  return made ? "no error" : made.error().message;
}

TEST(CustomPolicyFields, ParametersCanBeSetAndALoadThatEndsNeedsNoDuration) {
  const auto made =
      parse(std::string("policy: places, ") + kBatch, {"frameworks.f.parameters.depth=8"});
  ASSERT_TRUE(made) << made.error().message;
  EXPECT_EQ(made->frameworks[0].parameters, (std::vector<PolicyParameter>{{"depth", "8"}}));
  EXPECT_TRUE(made->frameworks[0].batch);
  EXPECT_THAT(refusal("policy: own"), HasSubstr("the run never ends"));
}

TEST(CustomPolicyFields, UnknownAndBadParametersAreRefusedAtTheirPlace) {
  const std::string rest = std::string("}, policy: places, ") + kBatch;
  EXPECT_EQ(refusal("parameters: {depth: 9" + rest),
            "s.yaml:5:28: parameter 'depth' is '9'; expected a whole number from 1 to 8");
  EXPECT_EQ(refusal("parameters: {dept: 1" + rest),
            "s.yaml:5:28: policy 'places' has no parameter 'dept' (did you mean 'depth'?); "
            "expected depth");
  EXPECT_THAT(refusal("policy: own, parameters: {a: 1}"), HasSubstr("'a'; expected none"));
  EXPECT_THAT(refusal("trace: {}, parameters: {a: 1}"), HasSubstr("given without policy"));
}

TEST(CustomPolicyFields, EachKindOfPolicyNeedsItsKindOfLoad) {
  EXPECT_THAT(refusal("policy: own, trace: {}"), HasSubstr("creates its own tasks"));
  EXPECT_THAT(refusal("policy: places"), HasSubstr("has no tasks to place"));
  EXPECT_THAT(refusal("policy: places, trace: {}"), HasSubstr("expected start: apart"));
  EXPECT_EQ(refusal("policy: places, trace: {start: apart}"), "no error");
  EXPECT_THAT(refusal(std::string("policy: orders, ") + kBatch), HasSubstr("expected a trace"));
  EXPECT_THAT(refusal("policy: orders, trace: {start: apart}"), HasSubstr("expected easy or fcfs"));
  EXPECT_EQ(refusal("policy: orders, trace: {start: fcfs}"), "no error");
}

TEST(Parameters, EachTypeHasItsValueOrItsPreset) {
  Parameters given(
      {{"i", "-3"}, {"t", "0.25"}, {"d", "90s"}, {"b", "false"}, {"c", "y"}, {"r", "cpus:2"}});
  EXPECT_EQ(given.integer("i", {.min = -3}), -3);
  EXPECT_EQ(given.thousandths("t", {.max = 250}), 250);
  EXPECT_EQ(given.duration("d", {.min = seconds(90), .max = seconds(90)}), seconds(90));
  EXPECT_FALSE(given.boolean("b", true));
  EXPECT_EQ(given.choice("c", {"x", "y"}), "y");
  EXPECT_EQ(given.resources("r", "cpus:1"), *parse_resources("cpus:2"));
  EXPECT_EQ(given.integer("absent", {.preset = 7}), 7);
  EXPECT_EQ(given.choice("absent", {"x", "y"}), "x");
  EXPECT_FALSE(given.problem());
}

TEST(Parameters, ABadValueSaysWhatIsExpected) {
  const auto expected = [](const std::string& value, const auto& read) {
    Parameters given({{"p", value}});
    (void)read(given);
    return given.problem() ? given.problem()->message.substr(20 + value.size()) : "no error";
  };
  EXPECT_EQ(expected("1x", [](auto& p) { return p.integer("p", {}); }),
            " expected a whole number of at least 0");
  EXPECT_EQ(expected("0.251", [](auto& p) { return p.thousandths("p", {.max = 250}); }),
            " expected a number from 0 to 0.25, with at most three decimals");
  EXPECT_EQ(expected("61s", [](auto& p) { return p.duration("p", {.max = minutes(1)}); }),
            " expected a duration with its unit, from 0s to 1m");
  EXPECT_EQ(expected("yes", [](auto& p) { return p.boolean("p", true); }),
            " expected one of true, false");
  EXPECT_EQ(expected("cpus:", [](auto& p) { return p.resources("p", ""); }),
            " expected resources, as in 'cpus:2;mem:1024'");
}

}  // namespace
}  // namespace meseta::custom_policy_fields_test
