#include "engine/demand/validation.hpp"

#include <gmock/gmock.h>

#include "tests/builders/constraints.hpp"
#include "tests/builders/demand.hpp"
#include "tests/fakes/glob_matchers.hpp"

namespace meseta::demand_validation_test {
namespace {

using testing::StartsWith;

std::string refused(const CountedShape& shape) {
  return refusal(validate_demand(demand_for({copies(1, "mem:1"), shape})));
}

RoleDemand with_shapes(std::size_t count, const std::vector<ConstraintGroup>& groups = {}) {
  RoleDemand demand = demand_for({});
  for (std::size_t i = 0; i < count; ++i) {
    demand.shapes.push_back(
        copies(1, "cpus:1", {.name = Text(std::to_string(i)), .constraints = groups}));
  }
  return demand;
}

std::string with_entries(std::size_t count) {
  std::string text;
  for (std::size_t i = 0; i < count; ++i) text += "r" + std::to_string(i) + ":1;";
  return text;
}

TEST(DemandValidation, EachFieldOfAShapeHasALimit) {
  EXPECT_EQ(
      refused(copies(10'000'000, "cpus:1", {.name = Text(std::string(256, 'n')), .ports = 1024})),
      "");
  EXPECT_EQ(refused(copies(10'000'001, "cpus:1")),
            "shapes[1].count: 10000001 are too many; at most 10000000");
  EXPECT_EQ(refused(copies(1, "cpus:1", {.ports = 1025})),
            "shapes[1].ports: 1025 are too many; at most 1024");
  EXPECT_EQ(refused(copies(1, "cpus:1", {.name = Text(std::string(257, 'n'))})),
            "shapes[1].name: 257 bytes are too many; at most 256");
  EXPECT_EQ(refused(copies(1, with_entries(64), {.name = Text("s")})), "");
  EXPECT_EQ(refused(copies(1, with_entries(65), {.name = Text("s")})),
            "shapes[1].resources: 65 are too many; at most 64");
}

TEST(DemandValidation, ADemandHasLimits) {
  EXPECT_EQ(refusal(validate_demand(with_shapes(1024))), "");
  EXPECT_EQ(refusal(validate_demand(with_shapes(1025))), "shapes: 1025 are too many; at most 1024");
  const std::vector<ConstraintGroup> eight(8, {{exists("rack")}});
  EXPECT_EQ(refusal(validate_demand(with_shapes(512, eight))), "");
  EXPECT_THAT(refusal(validate_demand(with_shapes(513, eight))),
              StartsWith("shapes: 4104 constraints"));
  EXPECT_EQ(refusal(validate_demand(with_shapes(512, {{{matches("rack", "a*")}}}))), "");
  EXPECT_THAT(refusal(validate_demand(with_shapes(513, {{{matches("rack", "a*")}}}))),
              StartsWith("shapes: 513 regexes"));
  for (const std::uint32_t most : {0U, 1U, 100'000U, 100'001U}) {
    const RoleDemand demand{.role = Text("*"), .offer_copies_max = most};
    EXPECT_EQ(validate_demand(demand).has_value(), most == 1 || most == 100'000) << most;
  }
}

TEST(DemandValidation, ShapesThatMakeNoSenseAreRefusedWithTheField) {
  EXPECT_EQ(refused({}), "shapes[1]: missing");
  EXPECT_THAT(refused(copies(1, "")), StartsWith("shapes[1].name: empty"));
  EXPECT_THAT(refused(copies(1, "", {.name = Text("s")})),
              StartsWith("shapes[1].resources: empty"));
  EXPECT_THAT(refused(copies(1, "mem:1")), StartsWith("shapes: two have the name 'mem:1'"));
  EXPECT_THAT(refused(copies(1, "cpus:1", {.resources = Resources(shared_volume("v", "a"))})),
              StartsWith("shapes[1].resources: shared volumes"));
  EXPECT_THAT(refused(copies(1, "cpus:1", {.resources = agent_resources("gpus:1")})),
              StartsWith("shapes[1].resources: gpus name their cards"));
  EXPECT_EQ(refused(copies(1, "gpus:2", {.cards = 2})), "");
  for (const char* const needed : {"gpus:2.002", "gpus:0.003", "cpus:1"}) {
    EXPECT_THAT(refused(copies(1, needed, {.cards = 2})), StartsWith("shapes[1].cards: "));
  }
  EXPECT_THAT(refusal(validate_demand(demand_for({}, "a//b"))), StartsWith("role: "));
}

TEST(DemandValidation, ABadRegexIsNamedByItsShape) {
  GlobMatchers matchers;
  EXPECT_EQ(refusal(compile_shape(with_shapes(2, {{{matches("rack", "!")}}}), 1, matchers)),
            "shapes[1].constraints.groups[0].constraints[0].text_matches.regex: begins with '!'");
}

}  // namespace
}  // namespace meseta::demand_validation_test
