#include "backends/linux/daemon/scenario/script_launcher.hpp"

#include <gtest/gtest.h>

#include <map>
#include <string>

#include "backends/linux/containers/common/init_folder.hpp"
#include "backends/linux/containers/launcher/container_launcher.hpp"
#include "tests/backends/linux/temp_folder.hpp"
#include "tests/contracts/recorder.hpp"

namespace meseta {
namespace {

using Outcome = TaskScript::Outcome;

TEST(ScriptLauncher, TimeIsToldToTheNanosecond) {
  EXPECT_EQ(shell_line({.runs = seconds(12) + nanoseconds(5)}), "exec sleep 12.000000005");
  EXPECT_EQ(shell_line({.runs = milliseconds(250), .outcome = Outcome::Fail}),
            "sleep 0.250000000; exit 1");
}

TEST(ScriptLauncher, ATaskThatLingersIgnoresTheRequestToEnd) {
  EXPECT_EQ(shell_line({.outcome = Outcome::Hang, .lingers = true}),
            "trap '' TERM; exec sleep infinity");
}

TEST(ScriptLauncher, TasksEndAsTheirScriptsSayOrWithTheAgent) {
  const TempFolder work;
  Reactor reactor;
  contracts::Recorder recorder;
  const NodeId agent = reactor.loop().add(recorder);
  ScriptLauncher launcher(std::make_unique<ContainerLauncher>(reactor, MESETA_INIT));
  ASSERT_TRUE(launcher.add_agent(agent, work.path(), {}).has_value());
  const auto launch = [&](const char* name, const TaskScript& script) {
    launcher.launch(agent, {.framework = {1, 2},
                            .task = make_ref(TaskInfo{.name = Text(name),
                                                      .user = Text("nobody-of-this-name"),
                                                      .payload = encode(script)}),
                            .checkpoint = true});
  };
  launch("finishes", {.runs = milliseconds(100)});
  launch("fails", {.runs = milliseconds(300), .outcome = Outcome::Fail});
  launch("hangs", {.outcome = Outcome::Hang});
  for (int i = 0; i < 3'000 && recorder.all<TaskEnded>().size() < 2; ++i) {
    reactor.run_for(milliseconds(10));
  }
  std::map<std::string, TaskState> ends;
  for (const contracts::Heard& heard : recorder.all<TaskEnded>()) {
    const auto& end = heard.event.as<TaskEnded>();
    ends[end.task.str()] = end.state;
  }
  EXPECT_EQ(ends, (std::map<std::string, TaskState>{{"finishes", TaskState::Finished},
                                                    {"fails", TaskState::Failed}}));
  const InitFolder hangs(TaskFolder(work.path(), {1, 2}, Text("hangs")).path());
  EXPECT_TRUE(hangs.has_live_init());
  launcher.remove_agent(agent);
  EXPECT_FALSE(hangs.has_live_init());
}

}  // namespace
}  // namespace meseta
