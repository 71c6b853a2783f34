#include "api/state_changes.hpp"

#include <gtest/gtest.h>

#include "api/page_fields.hpp"
#include "mesos/v1/mesos.pb.h"

namespace meseta::api::state_changes_test {
namespace {

TEST(StateChanges, TravelWithThePayloadOfATask) {
  mesos::v1::TaskInfo task;
  task.set_name("front");
  const Text payload(task.SerializePartialAsString());
  mesos::v1::TaskStatus status;
  status.mutable_container_status()->mutable_container_id()->set_value("c");
  const Time began{1'700'000'000'123'456'000};
  const Text told = with_changes(
      payload, {{TaskState::Running, began, true, Text(status.SerializePartialAsString())},
                {TaskState::Finished, began + seconds(1), std::nullopt, {}}});

  const std::vector<StateChange> changes = changes_in(told);
  ASSERT_EQ(changes.size(), 2U);
  EXPECT_EQ(changes[0].state, TaskState::Running);
  EXPECT_EQ(changes[0].at, began);
  EXPECT_EQ(changes[0].healthy, true);
  EXPECT_EQ(status_fields(changes[0].partial_status)[0].name, "container_status");
  EXPECT_EQ(changes[1].state, TaskState::Finished);
  EXPECT_EQ(changes[1].at, began + seconds(1));
  EXPECT_EQ(changes[1].healthy, std::nullopt);
  EXPECT_EQ(task_fields({.name = Text("t"), .payload = told})[0].json, "\"front\"");
  EXPECT_TRUE(changes_in(payload).empty());
}

TEST(StateChanges, KeepTheSourceTheReasonAndTheMessageOfAFailure) {
  const StateChange end = change_of({.state = TaskState::Failed,
                                     .source = StatusSource::Agent,
                                     .reason = StatusReason::ContainerLimitationMemory,
                                     .message = Text("Memory limit exceeded")});
  const std::vector<StateChange> changes =
      changes_in(with_changes({}, {{.state = TaskState::Running}, end}));
  ASSERT_EQ(changes.size(), 2U);
  EXPECT_EQ(changes[0].source, std::nullopt);
  EXPECT_EQ(changes[0].reason, StatusReason::None);
  EXPECT_EQ(changes[1].source, StatusSource::Agent);
  EXPECT_EQ(changes[1].reason, StatusReason::ContainerLimitationMemory);
  EXPECT_EQ(status_message(changes[1].partial_status), "Memory limit exceeded");
}

}  // namespace
}  // namespace meseta::api::state_changes_test
