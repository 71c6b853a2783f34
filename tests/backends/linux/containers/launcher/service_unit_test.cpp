#include "backends/linux/containers/launcher/service_unit.hpp"

#include <gtest/gtest.h>

#include <filesystem>

#include "tests/backends/linux/temp_folder.hpp"

namespace meseta {
namespace {

std::string found(std::string_view cgroups) {
  const auto service = ServiceUnit::find(cgroups);
  if (!service) return "none";
  return (service->is_user_unit ? "user's " : "") + service->name;
}

TEST(ServiceUnit, IsFoundByTheCgroupOfAProcess) {
  EXPECT_EQ(found("0::/system.slice/meseta-agent.service\n"), "meseta-agent.service");
  EXPECT_EQ(found("0::/system.slice/a@b.service/inner/cgroup\n"), "a@b.service");
  EXPECT_EQ(found("9:pids:/x.service\n1:name=systemd:/system.slice/a.service\n0::/b.service\n"),
            "a.service");
  EXPECT_EQ(found("0::/user.slice/user-1.slice/user@1.service/app.slice/a.service\n"),
            "user's a.service");
}

TEST(ServiceUnit, IsMissingForProcessesThatSystemdDidNotStart) {
  for (const char* const cgroups :
       {"", "0::", "0::/", "0::/user.slice/user-0.slice/session-3.scope\n",
        "0::/user.slice/user-1.slice/user@1.service/app.slice/run-1.scope\n",
        "4:memory:/system.slice/a.service\n"}) {
    EXPECT_EQ(found(cgroups), "none") << cgroups;
  }
}

class KillMode : public testing::Test {
 protected:
  // What is learned from a `systemctl` that is this script.
  std::string from(const std::string& script, Duration patience = seconds(10)) {
    folder_.write("systemctl", "#!/bin/sh\n" + script);
    std::filesystem::permissions(folder_.path("systemctl"), std::filesystem::perms::owner_all);
    return ServiceUnit{.name = "a.service", .is_user_unit = of_user_}.kill_mode(
        folder_.path("systemctl"), patience);
  }

  const TempFolder folder_;
  bool of_user_ = false;
};

TEST_F(KillMode, IsWhatSystemdAnswersForTheService) {
  const std::string echo = "[ \"$*\" = \"$expected\" ] && echo KillMode=process";
  EXPECT_EQ(from("expected='show --property=KillMode -- a.service'\n" + echo), "process");
  of_user_ = true;
  EXPECT_EQ(from("expected='--user show --property=KillMode -- a.service'\n" + echo), "process");
}

TEST_F(KillMode, IsEmptyWithoutAnAnswer) {
  for (const char* const script : {"exit 1", "echo", "echo Failed to connect to bus"}) {
    EXPECT_EQ(from(script), "") << script;
  }
  EXPECT_EQ(from("exec sleep 1000", milliseconds(10)), "");
  EXPECT_EQ(ServiceUnit{.name = "a.service"}.kill_mode(folder_.path("missing")), "");
}

TEST_F(KillMode, DecidesWhetherTasksEndWithTheirAgent) {
  for (const char* const mode : {"control-group", "mixed"}) EXPECT_TRUE(kills_tasks(mode)) << mode;
  for (const char* const mode : {"process", "none", ""}) EXPECT_FALSE(kills_tasks(mode)) << mode;
}

}  // namespace
}  // namespace meseta
