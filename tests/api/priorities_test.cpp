#include "api/codec/priorities.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "api/codec/demand.hpp"
#include "api/json/json.hpp"
#include "api/task_labels.hpp"

namespace meseta::api::priorities_test {
namespace {

using testing::StartsWith;

// What is read of a task with these fields and labels, or the error.
std::string said(const std::string& fields, const Labels& labels = {}) {
  mesos::v1::TaskInfo wire;
  EXPECT_TRUE(from_partial_json("{" + fields + "}", wire));
  for (const auto& [key, value] : labels) {
    mesos::v1::Label& label = *wire.mutable_labels()->add_labels();
    label.set_key("meseta." + key);
    label.set_value(value);
  }
  TaskInfo task;
  if (const auto valid = read_priorities(wire, task); !valid) return valid.error().message;
  return (task.priority ? std::to_string(*task.priority) : "none") +
         (task.away ? " " + task.away->group.str() + " " + std::to_string(task.away->away_max)
                    : "");
}

TEST(WirePriorities, AFieldAndItsLabelMeanTheSame) {
  EXPECT_EQ(said("", {{"priorities", "x"}}), "none");
  EXPECT_EQ(said(R"("priority": 0)"), "0");
  EXPECT_EQ(said("", {{"priority", "-1000000000"}}), "-1000000000");
  EXPECT_EQ(said(R"("priority": 5, "away_max": 2)", {{"priority", "5"}, {"away_group", "db"}}),
            "5 db 2");
}

TEST(WirePriorities, BadValuesAreRefused) {
  for (const char* const bad :
       {"", "high", "1.5", " 1", "1000000001", "-1000000001", "4294967297"}) {
    EXPECT_THAT(said("", {{"priority", bad}}), StartsWith("labels[meseta.priority]: expected"));
  }
  EXPECT_LT(said("", {{"priority", std::string(10'000, '9')}}).size(), 200);
  EXPECT_THAT(said(R"("priority": -2147483648)"), StartsWith("priority: expected"));
  EXPECT_THAT(said(R"("away_group": "db", "away_max": 0)"), StartsWith("away_max: expected"));
  EXPECT_THAT(said(R"("away_group": "", "away_max": 1)"), StartsWith("away_group: empty"));
}

TEST(WirePriorities, ContradictionsAndHalfALimitAreRefused) {
  const auto contradicts = StartsWith("labels[meseta.priority]: '2' contradicts '1' in ");
  EXPECT_THAT(said(R"("priority": 1)", {{"priority", "2"}}), contradicts);
  EXPECT_THAT(said("", {{"priority", "1"}, {"priority", "2"}}), contradicts);
  EXPECT_THAT(said(R"("away_group": "db")"), StartsWith("away_group: needs away_max"));
  EXPECT_THAT(said("", {{"away_max", "1"}}),
              StartsWith("labels[meseta.away_max]: needs away_group"));
}

TEST(WirePriorities, AFrameworkHasNoAwayLimit) {
  mesos::v1::FrameworkInfo info;
  info.mutable_labels()->add_labels()->set_key("meseta.away_max");
  EXPECT_FALSE(priority_of(info));
}

TEST(WirePriorities, TheyAreReadAsWritten) {
  const TaskInfo task{.priority = -3, .away = make_ref(AwayLimit{Text("db"), 2})};
  mesos::v1::TaskInfo wire;
  write_priorities(task, wire);
  TaskInfo read;
  ASSERT_TRUE(read_priorities(wire, read));
  EXPECT_TRUE(read == task);

  const RoleDemand demand{.shapes = {{make_ref(DemandShape{.name = Text("a"), .priority = 0}), 1}}};
  mesos::v1::scheduler::Demand asked;
  write(demand, asked);
  EXPECT_TRUE(role_demand(asked).value() == demand);
}

TEST(WirePriorities, TheLabelsOfAHookCount) {
  TaskInfo task{.resources = make_ref(Resources())};
  set_labels(task, {{"meseta.priority", "4"}});
  EXPECT_EQ(task.priority, 4);
  set_labels(task, {});
  EXPECT_FALSE(task.priority);
  set_labels(task, {{"meseta.priority", "x"}});
  EXPECT_FALSE(task.resources);
}

}  // namespace
}  // namespace meseta::api::priorities_test
