#include "backends/linux/containers/isolators/disk_quota.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/backends/linux/container_host.hpp"

namespace meseta {
namespace {

constexpr const char* kTwoMegabytes = "head -c 2000000 /dev/urandom > big";

TEST(DiskQuota, CountsAsDuDoes) {
  const TempFolder folder;
  const TempFolder elsewhere;
  elsewhere.write("theirs", std::string(1'000'000, 'x'));
  const std::string script = "set -e; cd " + folder.path() + "; mkdir -p a/b; " + kTwoMegabytes +
                             "; sync big; ln big a/b/again; truncate -s 1G hole; ln -s " +
                             elsewhere.path() + " link; du -s -x --block-size=1 . > " +
                             elsewhere.path("told");
  ASSERT_EQ(std::system(script.c_str()), 0);
  const std::uint64_t used = disk_use({folder.path()});
  EXPECT_EQ(used, Cgroups::read_number(elsewhere.path("told")));
  EXPECT_EQ(disk_use({folder.path(), folder.path("none")}), used);
}

// The sandboxes of all tasks of an executor are in the executor's sandbox.
TEST(DiskQuota, ATaskOfAGroupHasItsOwnAndWhatItShares) {
  const TempFolder group;
  group.write("containers/a/file", std::string(100'000, 'x'));
  group.write("containers/b/file", std::string(1'000'000, 'x'));
  group.write("data/shared/file", std::string(200'000, 'x'));
  group.write("others/file", std::string(1'000'000, 'x'));
  const auto shared = [](const char* source) {
    return ContainerPlan::Mount{.kind = ContainerPlan::Mount::Kind::Parent, .source = source};
  };
  const ContainerPlan plan{.mounts = {shared("data"), shared("data/shared")},
                           .parent = group.path(),
                           .disk_folder = group.path("containers/a")};
  ContainerUsage usage;
  DiskQuota(std::nullopt).measure(plan, usage);
  EXPECT_EQ(usage.disk_used_bytes, disk_use({group.path("containers/a"), group.path("data")}));
}

TEST(DiskQuota, WhoHasMoreThanHeAskedForIsEnded) {
  ContainerHost host("disk/du", {.disk_enforced = true, .disk_interval = milliseconds(20)});
  const auto ran = host.run(std::string(kTwoMegabytes) + "; sleep 1000");
  EXPECT_EQ(ran.end.state, TaskState::Failed);
  EXPECT_EQ(ran.end.reason, StatusReason::ContainerLimitationDisk);
  EXPECT_THAT(std::string(ran.end.message.view()), testing::HasSubstr("exceeds quota (1024KB)"));
}

TEST(DiskQuota, IsOnlyToldUnlessItIsEnforced) {
  ContainerHost host("disk/du", {.disk_interval = milliseconds(1)});
  const ContainerUsage usage = host.usage_after(kTwoMegabytes);
  EXPECT_EQ(usage.disk_limit_bytes, 1U << 20U);
  EXPECT_GE(usage.disk_used_bytes.value_or(0), 2'000'000U);
  EXPECT_FALSE(host.heard<TaskEnded>(milliseconds(200)));
  host.kill();
  EXPECT_EQ(host.end().end.state, TaskState::Killed);
}

}  // namespace
}  // namespace meseta
