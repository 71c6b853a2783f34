#include "api/volume_uses.hpp"

#include <gtest/gtest.h>

#include <string>

#include "mesos/v1/mesos.pb.h"

namespace meseta::api::volume_uses_test {
namespace {

// Returns true if a task may mount `folder` of its executor's sandbox, while another task of the
// group has persistent volumes at `a` and `a/b`.
bool may_mount(const std::string& folder) {
  mesos::v1::Offer_Operation_LaunchGroup group;
  group.mutable_executor()->set_type(mesos::v1::ExecutorInfo::DEFAULT);
  mesos::v1::TaskInfo& owner = *group.mutable_task_group()->add_tasks();
  for (const char* const path : {"a", "a/b"}) {
    auto& disk = *owner.add_resources()->mutable_disk();
    disk.mutable_persistence()->set_id(path);
    disk.mutable_volume()->set_container_path(path);
  }
  auto& volume = *group.mutable_task_group()->add_tasks()->mutable_container()->add_volumes();
  auto& source = *volume.mutable_source()->mutable_sandbox_path();
  source.set_type(mesos::v1::Volume::Source::SandboxPath::PARENT);
  source.set_path(folder);
  return check_group_volumes(group).has_value();
}

TEST(VolumeUses, ATaskMountsNoFolderInAnyVolumeOfAnotherTask) {
  for (const char* const folder : {"a", "a/a", "a/b", "a/b/c", "a/c", "a/c/d"})
    EXPECT_FALSE(may_mount(folder)) << folder;
  for (const char* const folder : {"ab", "b", "b/a"}) EXPECT_TRUE(may_mount(folder)) << folder;
}

}  // namespace
}  // namespace meseta::api::volume_uses_test
