#include "model/reader/external_section.hpp"

#include <gtest/gtest.h>

#include <string>
#include <utility>
#include <vector>

#include "model/reader/reader.hpp"
#include "model/scenario/external_kinds.hpp"
#include "model/scenario/fault_kinds.hpp"
#include "tests/model/reader/memory_files.hpp"
#include "text/yaml_text.hpp"

namespace meseta::external_section_test {
namespace {

Result<Scenario> parse(const std::string& rest, const std::vector<std::string>& overrides = {},
                       std::vector<std::string>* warnings = nullptr) {
  testing::MemoryFiles files;
  return parse_scenario("name: s\ncluster: [{name: a, count: 2, resources: cpus:4}]\n" + rest,
                        "s.yaml", overrides, files, warnings);
}

// The item begins at 5:5.
std::string with_item(const std::string& list, const std::string& item) {
  return "external:\n  " + list + ":\n  - " + item + "\n";
}

void expect_error(const std::string& rest, const std::string& beginning) {
  const auto made = parse(rest);
  ASSERT_FALSE(made) << rest;
  EXPECT_TRUE(made.error().message.starts_with("s.yaml:" + beginning)) << made.error().message;
}

TEST(ExternalSection, ARuleHasPatternsTimesAndShares) {
  const auto made =
      parse(with_item("tasks",
                      "{name: web-.*, label: a=b, command: sleep.*, start: 1s, duration: {min: 2s, "
                      "max: 3s}, fail: 10%, unhealthy: 1 in 4, unhealthy_after: 5s}"));
  ASSERT_TRUE(made) << made.error().message;
  const TaskRule expected{.name = "web-.*",
                          .label = "a=b",
                          .command = "sleep.*",
                          .start = Distribution::fixed(seconds(1)),
                          .duration = Distribution::uniform(seconds(2), seconds(3)),
                          .failures_per_million = 100'000,
                          .unhealthy_per_million = 250'000,
                          .unhealthy_after = Distribution::fixed(seconds(5))};
  EXPECT_EQ(made->external.tasks, std::vector{expected});
  EXPECT_TRUE(unused_external_warning(*made));
  EXPECT_FALSE(unused_external_warning(parse("external:\n").value()));
}

TEST(ExternalSection, AnExecutorSendsOneThingForEachStateThatItCanHave) {
  const auto made = parse(with_item("tasks", "{sends: [{state: finished, labels: {a: b}}]}"));
  ASSERT_TRUE(made) << made.error().message;
  const ExecutorSends expected{.state = TaskState::Finished, .labels = {{"a", "b"}}};
  EXPECT_EQ(made->external.tasks.at(0).sends, std::vector{expected});
  expect_error(with_item("tasks", "{sends: [{state: TASK_LOST}]}"), "5:");
  expect_error(with_item("tasks", "{sends: [{state: TASK_FAILED}, {state: failed}]}"), "5:");
  expect_error(with_item("tasks", "{sends: [{state: TASK_FAILED}]}") + "  real_executors: true\n",
               "5:");
}

TEST(ExternalSection, OverridesAddItAndReachIntoIt) {
  const auto made = parse("", {"external.faults=[{kind: lose_call, after: accept, delay: 1s}]",
                               "external.faults[0].number=3"});
  ASSERT_TRUE(made) << made.error().message;
  const ExternalFault expected{.kind = ExternalFault::Kind::LoseCall,
                               .trigger = {FaultTrigger::On::Accept, 3, seconds(1)}};
  EXPECT_EQ(made->external.faults, std::vector{expected});
}

TEST(ExternalSection, AnInvalidFaultIsRefusedAtItsPlace) {
  const std::pair<const char*, const char*> cases[] = {
      {"{kind: lose_cal, at: 1s}", "5:12: there is no fault of kind 'lose_cal'"},
      {"{kind: lose_call}", "5:5: the fault has no time"},
      {"{at: 1s, kind: lose_call, after: KILL}", "5:10: the fault has 'at' and 'after'"},
      {"{number: 2, kind: lose_call, at: 1s}", "5:14: 'number' needs 'after'"},
      {"{delay: 2s, kind: lose_call, at: 1s}", "5:13: 'delay' needs 'after'"},
      {"{number: 0, kind: lose_call, after: KILL}", "5:14: number is '0'"},
      {"{after: KILL, kind: rescind_offer}", "5:13: after is 'KILL'; expected ACCEPT"},
      {"{after: 5s, kind: new_leader}", "5:13: after is '5s'; expected one of SUBSCRIBE"},
      {"{agents: a, kind: new_leader, at: 1s}",
       "5:14: a fault of kind 'new_leader' takes no target"},
      {"{agents: b, kind: lose, at: 1s}", "5:14: no agents match 'b'"},
      {"{kind: lose, at: 1s}", "5:5: the fault has no target"},
      {"{agents: its, kind: store_down, at: 1s}",
       "5:14: a fault of kind 'store_down' does not take"},
      {"{for: 1s, kind: reboot, agents: its, at: 1s}",
       "5:11: a fault of kind 'reboot' has no duration"},
  };
  for (const auto& [fault, error] : cases) expect_error(with_item("faults", fault), error);
  expect_error("faults: [{kind: lose_call, at: 1s}]",
               "3:17: a fault of kind 'lose_call' applies only to");
  EXPECT_FALSE(
      parse(with_item("faults", "{kind: lose, agents: its, at: 1s}"), {"cluster.name=its"}));
}

TEST(ExternalSection, AnInvalidRuleIsRefusedAtItsPlace) {
  expect_error(with_item("tasks", "{name: '*web'}"), "5:12: name is '*web' (");
  expect_error(with_item("tasks", "{name: ''}"), "5:12: name is ");
  expect_error(with_item("tasks", "{label: '.{1000}'}"), "5:13: label is ");
  expect_error(with_item("tasks", "{unhealthy_after: 1s}"),
               "5:23: unhealthy_after has no effect without the key 'unhealthy'");
}

TEST(ExternalSection, RulesThatWouldMatchNothingGetAWarning) {
  const std::pair<std::string, std::size_t> cases[] = {
      {"{name: web-*}", 1}, {"{duration: 1s}, {name: web}", 1}, {"{name: web-.*}, {}", 0}};
  for (const auto& [rules, count] : cases) {
    std::vector<std::string> warnings;
    ASSERT_TRUE(parse("external: {tasks: [" + rules + "]}", {}, &warnings));
    EXPECT_EQ(warnings.size(), count) << rules;
  }
}

TEST(ExternalSection, ASingleFaultNeedsNoTimeAndItsErrorsHaveNoPlace) {
  const Scenario within = parse("").value();
  EXPECT_EQ(read_external_fault(R"({"kind": "new_leader"})", within).value(),
            ExternalFault{.kind = ExternalFault::Kind::NewLeader});
  EXPECT_TRUE(read_external_fault("{}", within).error().message.starts_with("the fault has no"));
  for (const char* text : {"", "{", "[]"}) EXPECT_FALSE(read_external_fault(text, within));
}

TEST(ExternalSection, EachFaultIsReadAsItWasWritten) {
  std::vector<ExternalFault> faults;
  for (const ExternalKind& kind : external_kinds()) {
    faults.push_back({.kind = kind.kind, .trigger = {.delay = milliseconds(1'500)}});
    for (const std::string_view name : trigger_names()) {
      const FaultTrigger trigger{*find_trigger(name), 7, nanoseconds(1'234'567)};
      if (kind.allows_trigger(trigger.on)) faults.push_back({kind.kind, trigger, seconds(90)});
    }
  }
  for (const FaultKind& kind : fault_kinds()) {
    if (kind.victims == FaultKind::Frameworks) continue;
    ExternalFault fault{.cluster = {.kind = kind.kind, .size = kind.size_max},
                        .targets_framework_agent = kind.hits(FaultKind::Agents)};
    if (!fault.targets_framework_agent) fault.cluster.master = "0";
    if (kind.heals != FaultKind::Heals::AtOnce) fault.heal = minutes(2);
    faults.push_back(fault);
  }
  const Scenario within = parse("").value();
  for (const ExternalFault& fault : faults) {
    const std::string text = yaml_text(yaml_of_fault(fault));
    const auto again = read_external_fault(text, within);
    ASSERT_TRUE(again) << text << again.error().message;
    EXPECT_EQ(*again, fault) << text;
  }
}

}  // namespace
}  // namespace meseta::external_section_test
