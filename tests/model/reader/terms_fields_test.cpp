// The fields of a scenario for a framework's requirements for offers.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>

#include "model/reader/reader.hpp"
#include "tests/model/reader/memory_files.hpp"

namespace meseta::terms_fields_test {
namespace {

using ::testing::StartsWith;

// The tested fields begin in line 5.
Result<Scenario> parse(const std::string& terms) {
  testing::MemoryFiles files;
  return parse_scenario(
      "name: s\nduration: 1h\ncluster: [{name: a, count: 1, resources: cpus:4}]\nframeworks:\n  "
      "- " +
          terms + "\n    name: f\n    service: {instances: 1, task: {resources: cpus:1}}\n",
      "s.yaml", {}, files);
}

std::string refusal(const std::string& terms) {
  const auto made = parse(terms);
  return made ? "no error" : made.error().message;
}

std::string constraint(const std::string& text) {
  return "offer_constraints: [{attribute_constraints: [" + text + "]}]";
}

TEST(TermsFields, AFrameworkMaySayWhichOffersItWants) {
  const auto made = parse(
      "min_allocatable_resources: cpus:2|gpus:1\n"
      "    offer_constraints:\n"
      "      - attribute_constraints:\n"
      "          - {attribute_name: rack, text_matches: 'a[0-9]+'}\n"
      "          - {attribute_name: spot, exists: false}\n"
      "      - attribute_constraints: [{pseudoattribute_type: zone, text_not_equals: b}]");
  ASSERT_TRUE(made) << made.error().message;
  const FrameworkSpec& framework = made->frameworks.at(0);
  EXPECT_EQ(framework.min_allocatable_resources, "cpus:2|gpus:1");
  using Selector = AttributeSelector::Kind;
  using Predicate = AttributePredicate::Kind;
  const std::vector<ConstraintGroup> groups{
      {{{{Selector::AttributeName, Text("rack")}, {Predicate::TextMatches, Text("a[0-9]+")}},
        {{Selector::AttributeName, Text("spot")}, {Predicate::NotExists, {}}}}},
      {{{{Selector::Zone, {}}, {Predicate::TextNotEquals, Text("b")}}}}};
  EXPECT_EQ(framework.offer_constraints, groups);
}

TEST(TermsFields, UnlessItSaysSoItWantsAll) {
  const auto made = parse("role: web");
  ASSERT_TRUE(made) << made.error().message;
  EXPECT_EQ(made->frameworks.at(0).min_allocatable_resources, "");
  EXPECT_TRUE(made->frameworks.at(0).offer_constraints.empty());
}

TEST(TermsFields, AConstraintHasOneAttributeAndOneCondition) {
  const std::string place = "s.yaml:5:50: ";
  EXPECT_EQ(refusal(constraint("{exists: true}")),
            place +
                "the constraint has no attribute; expected one of attribute_name, "
                "pseudoattribute_type");
  EXPECT_EQ(refusal(constraint("{exists: true, attribute_name: a, pseudoattribute_type: zone}")),
            place +
                "the constraint has two attributes; expected only one of attribute_name, "
                "pseudoattribute_type");
  const std::string conditions =
      " conditions; expected exactly one of exists, text_equals, text_not_equals, text_matches, "
      "text_not_matches";
  EXPECT_EQ(refusal(constraint("{attribute_name: a}")),
            place + "the constraint has 0" + conditions);
  EXPECT_EQ(refusal(constraint("{attribute_name: a, exists: true, text_equals: b}")),
            place + "the constraint has 2" + conditions);
}

TEST(TermsFields, WhatTheMasterWouldRefuseIsRefusedAtOnce) {
  const std::string first = "s.yaml:5:24: offer_constraints.role_constraints[\"*\"].groups[0]";
  EXPECT_THAT(refusal(constraint("{attribute_name: a, text_matches: '(b'}")),
              StartsWith(first + ".constraints[0].text_matches"));
  EXPECT_THAT(refusal(constraint("")), StartsWith(first));
  EXPECT_THAT(refusal("min_allocatable_resources: cpus"), StartsWith("s.yaml:5:36:"));
}

}  // namespace
}  // namespace meseta::terms_fields_test
