#include "backends/linux/daemon/pages/container_page.hpp"

#include <gtest/gtest.h>

#include "api/command.hpp"

namespace meseta {
namespace {

constexpr FrameworkId kOwner{1, 2};
constexpr AgentId kHost{1, 3};

RunTask sleeper(std::string_view name) {
  return {.framework = kOwner,
          .task = make_ref(TaskInfo{
              .name = Text(name), .agent = kHost, .payload = api::shell_payload("sleep 1000")})};
}

TEST(ContainerPage, ShowsEachRunningContainer) {
  const HostLauncher::RunningContainer container{.id = "c1", .status = {.pid = 77}, .usage = {}};
  const ContainerPage page{.runs = {sleeper("t"), sleeper("later")},
                           .containers = {container, std::nullopt},
                           .now = Time{} + seconds(1),
                           .with_status = true};
  const std::string framework = to_string(kOwner);
  EXPECT_EQ(page.make().body, R"json([
  {
    "container_id": "c1",
    "executor_id": "t",
    "executor_name": "Command Executor (Task: t) (Command: sh -c 'sleep 1000')",
    "framework_id": ")json" + framework +
                                  R"json(",
    "source": "t",
    "statistics": {
      "timestamp": 1
    },
    "network_unavailable": "not measured",
    "status": {
      "container_id": {"value": "c1"},
      "executor_pid": 77
    }
  }
])json");
}

TEST(ContainerPage, LeavesOutUnmeasuredValues) {
  const ContainerUsage usage{.cpus_user_time_secs = 34501.45,
                             .cpus_limit = 0.5,
                             .cpus_nr_periods = 0,
                             .mem_rss_bytes = 5'105'614'848};
  std::string text;
  JsonWriter json(text);
  write_usage(usage, Time{} + milliseconds(1'388'534'400'500), json);
  EXPECT_EQ(text, R"({
  "timestamp": 1388534400.5,
  "cpus_user_time_secs": 34501.45,
  "cpus_limit": 0.5,
  "cpus_nr_periods": 0,
  "mem_rss_bytes": 5105614848
})");
}

}  // namespace
}  // namespace meseta
