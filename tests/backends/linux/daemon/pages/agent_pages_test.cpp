#include "backends/linux/daemon/pages/agent_pages.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <filesystem>
#include <memory>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "backends/linux/containers/launcher/container_launcher.hpp"
#include "backends/linux/io/reactor/real_clock.hpp"
#include "engine/resources/json_value.hpp"
#include "tests/backends/linux/temp_folder.hpp"
#include "tests/builders/acls.hpp"
#include "tests/builders/agent.hpp"
#include "tests/builders/stage.hpp"
#include "tests/builders/task.hpp"

namespace meseta {
namespace {

using testing::HasSubstr;
using testing::Not;

class AgentPagesTest : public testing::Test {
 protected:
  AgentPagesTest() {
    files_.add(work_.path());
    agents_.push_back(std::make_unique<Agent>(AgentOptions{.info = agent_info()}));
    stage_.enter(*agents_[0]);
    stage_.report(Boot{Boot::Role::Agent, 0, 0, {}});
    stage_.report(LeaderIs{{5}, {7}});
    stage_.report(SessionOpened{{5}, kMaster});
    stage_.say(kMaster, AgentRegistered{kSelf, ClusterId{7}});
    stage_.store();
  }

  void run_in_group(const char* name) {
    TaskInfo info = task_info(name, kSelf);
    info.executor = make_ref(ExecutorInfo{.name = Text("group")});
    stage_.say(
        kMaster,
        RunTask{.framework = kTheirs, .task = make_ref(std::move(info)), .new_executor = true});
  }
  // Shuts the framework down. Its task is still running then.
  void shut_down(const char* task) {
    stage_.say(kMaster, ShutdownFramework{kTheirs});
    stage_.report(TaskEnded{kTheirs, Text(task), TaskState::Killed});
  }
  void make_run(const std::string& executor) const {
    const std::string runs =
        "slaves/A/frameworks/" + to_string(kTheirs) + "/executors/" + executor + "/runs/";
    work_.write(runs + "r1/stdout", "");
    std::filesystem::create_symlink("r1", work_.path(runs + "latest"));
  }
  std::string state() {
    AgentPages pages(agents_, files_, launcher_, anybody_, clock_);
    pages.add_agent({});
    const HttpResponse page = std::get<DiskPage>(*pages.get("/state", 0, {}, {}))();
    std::string text = page.body;
    while (page.next_part(text) == HttpPart::More) {
    }
    return text;
  }
  // Those whose executors run, and those whose have ended.
  std::pair<std::string, std::string> sandboxes() {
    const std::string body = state();
    const std::size_t middle = body.find("completed_executors");
    EXPECT_NE(middle, std::string::npos) << body;
    return {body.substr(0, middle), body.substr(std::min(middle, body.size()))};
  }

 private:
  static constexpr SessionId kMaster{31};
  static constexpr AgentId kSelf{7, 1};
  static constexpr FrameworkId kTheirs{7, 40};

  TempFolder work_;
  SandboxFiles files_;
  Authorizer anybody_ = authorizer({});
  RealClock clock_{[](Time) {}};
  Reactor reactor_;
  ContainerLauncher launcher_{reactor_, MESETA_INIT};
  Stage stage_;
  std::vector<std::unique_ptr<Agent>> agents_;
};

TEST_F(AgentPagesTest, ShowsSandboxesOfGroupsAsPresentAndEarlierVersionsMakeThem) {
  for (const char* const executor : {"group", "a", "b"}) make_run(executor);
  run_in_group("a");
  const auto [running, completed] = sandboxes();
  for (const char* const executor : {"executors/group/runs/r1", "executors/a/runs/r1"}) {
    EXPECT_THAT(running, HasSubstr(executor));
    EXPECT_THAT(completed, Not(HasSubstr(executor)));
  }
  EXPECT_THAT(completed, HasSubstr("executors/b/runs/r1"));
}

TEST_F(AgentPagesTest, AnExecutorHasItsTasks) {
  make_run("group");
  run_in_group("a");
  const auto page = parse_json(state());
  ASSERT_TRUE(page.has_value()) << page.error().message;
  const JsonValue& framework = page->find("frameworks")->items.at(0);
  const JsonValue& executor = framework.find("executors")->items.at(0);
  EXPECT_EQ(executor.find("id")->text, "group");
  EXPECT_EQ(executor.find("container")->text, "r1");
  EXPECT_EQ(executor.find("tasks")->items.at(0).find("id")->text, "a");
  EXPECT_TRUE(executor.find("completed_tasks")->items.empty());
  EXPECT_TRUE(page->find("completed_frameworks")->items.empty());
}

TEST_F(AgentPagesTest, AFrameworkThatWasShutDownKeepsItsTasks) {
  make_run("group");
  run_in_group("a");
  shut_down("a");
  const auto page = parse_json(state());
  ASSERT_TRUE(page.has_value()) << page.error().message;
  const JsonValue& framework = page->find("completed_frameworks")->items.at(0);
  const JsonValue& executor = framework.find("completed_executors")->items.at(0);
  const JsonValue& task = executor.find("completed_tasks")->items.at(0);
  EXPECT_EQ(task.find("id")->text, "a");
  EXPECT_EQ(task.find("state")->text, "TASK_KILLED");
}

}  // namespace
}  // namespace meseta
