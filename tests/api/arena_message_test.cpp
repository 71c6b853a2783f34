#include <gtest/gtest.h>

#include "api/codec/message.hpp"
#include "mesos/v1/mesos.pb.h"

namespace meseta::api {
namespace {

TEST(ArenaMessage, ItsFieldsComeFromItsArena) {
  ArenaMessage<mesos::v1::TaskInfo> task;
  ASSERT_NE(task->GetArena(), nullptr);
  EXPECT_EQ(task->mutable_task_id()->GetArena(), task->GetArena());
}

}  // namespace
}  // namespace meseta::api
