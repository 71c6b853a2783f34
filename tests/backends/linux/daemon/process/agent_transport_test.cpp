#include "backends/linux/daemon/process/agent_transport.hpp"

#include <gtest/gtest.h>

#include <string>
#include <utility>
#include <vector>

#include "engine/event/messages.hpp"
#include "engine/event/registration_messages.hpp"

namespace meseta::agent_transport_test {
namespace {

constexpr NodeId kAgent{3};
constexpr FrameworkId kOwner{1, 2};

class AgentTransportTest : public testing::Test {
 protected:
  // Runs the tasks in `containers`.
  struct Host final : HostLauncher {
    [[nodiscard]] Result<void> add_agent(NodeId, std::string, std::optional<Access>) override {
      return {};
    }
    void remove_agent(NodeId) override {}
    void launch(NodeId, const RunTask&) override {}
    void check(NodeId, const RunTask&, CheckPurpose) override {}
    void kill(NodeId, FrameworkId, const Text&, Duration) override {}
    void recover(NodeId, FrameworkId, const Text&) override {}
    void reap(NodeId, FrameworkId, const Text&) override {}
    void resize(NodeId, FrameworkId, const Text&, const Resources&) override {}
    [[nodiscard]] std::optional<api::ContainerFacts> find_container(
        NodeId, const TaskId& task, const std::string&) const override {
      const auto found = containers.find(task.name);
      if (found == containers.end()) return std::nullopt;
      return api::ContainerFacts{
          .executor = "", .container = found->second, .parent = "", .pid = {}, .ip = ""};
    }
    std::map<Text, std::string> containers;
  };
  struct Wire final : Transport {
    void open(NodeId, NodeId) override {}
    void send(NodeId, SessionId, Body message) override { sent = std::move(message); }
    void close(NodeId, SessionId) override {}
    void watch(NodeId, NodeId, Duration, std::uint32_t) override {}
    void unwatch(NodeId, NodeId) override {}
    Body sent;
  };

  // What the master gets of it.
  std::string known(const std::string& task, TaskState state) {
    transport_.send(
        kAgent, {1},
        bodies_.make(Update{{.framework = kOwner, .task = Text(task), .state = state}}));
    const Ref<StatusDetails>& details = wire_.sent.as<Update>().status.details;
    return details ? details->known.str() : "";
  }

  Bodies bodies_;
  Host host_;
  Wire wire_;
  AgentTransport transport_{wire_, bodies_, host_};
};

TEST_F(AgentTransportTest, AnUpdateNamesTheContainerAlsoAfterItsEnd) {
  EXPECT_EQ(known("t", TaskState::Dropped), "");
  host_.containers[Text("t")] = "c1";
  EXPECT_NE(known("t", TaskState::Running).find("c1"), std::string::npos);
  host_.containers.clear();
  for (int repeated = 0; repeated < 2; ++repeated) {
    EXPECT_NE(known("t", TaskState::Finished).find("c1"), std::string::npos);
  }
  host_.containers[Text("t")] = "c2";
  EXPECT_NE(known("t", TaskState::Running).find("c2"), std::string::npos);
}

TEST_F(AgentTransportTest, RemembersTheLatestThatHaveEnded) {
  for (std::size_t i = 0; i <= AgentTransport::kEndedMax; ++i) {
    const std::string task = std::to_string(i);
    host_.containers[Text(task)] = "c" + task;
    EXPECT_NE(known(task, TaskState::Running), "");
    host_.containers.clear();
    EXPECT_NE(known(task, TaskState::Finished), "");
  }
  EXPECT_EQ(known("0", TaskState::Finished), "");
  EXPECT_NE(known("1", TaskState::Finished), "");
}

TEST_F(AgentTransportTest, ANewMasterIsToldTheContainersOfAllTasks) {
  host_.containers[Text("t")] = "c1";
  RegisterAgent agent;
  agent.tasks.push_back({.framework = kOwner,
                         .task = make_ref(TaskInfo{.name = Text("t")}),
                         .state = TaskState::Running});
  transport_.send(kAgent, {1}, bodies_.make(std::move(agent)));
  const RegisterAgent& sent = wire_.sent.as<RegisterAgent>();
  EXPECT_EQ(api::executor_in(sent.tasks.at(0).details->known), "t");
}

}  // namespace
}  // namespace meseta::agent_transport_test
