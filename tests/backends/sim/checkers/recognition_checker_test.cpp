#include "backends/sim/checkers/recognition_checker.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/backends/sim/checkers/leader_feed.hpp"

namespace meseta::recognition_checker_test {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;

class RecognitionCheckerTest : public testing::Test {
 protected:
  LeaderBooks books_;
  RecognitionChecker checker_{books_};
  LeaderFeed leader_{books_, checker_};
};

TEST_F(RecognitionCheckerTest, TheTasksOfARemovedFrameworkEnd) {
  leader_->handled(kMaster, Alarm{},
                   [](Outbox& out) { out.persist(7, FrameworkRemoved{kFramework}); });
  leader_->handled(kMaster, Stored{7},
                   [](Outbox& out) { out.send(kOfAgent, ShutdownFramework{kFramework}); });
  EXPECT_THAT(leader_->found(), ElementsAre());
}

TEST_F(RecognitionCheckerTest, TheTasksOfAnUnknownFrameworkDoNot) {
  leader_->sent(kMaster, ShutdownFramework{{1, 7}}, kOfAgent);
  EXPECT_THAT(leader_->found(),
              ElementsAre(HasSubstr("framework 0000000000000001-0007 on an agent, but the "
                                    "framework was not removed")));
}

TEST_F(RecognitionCheckerTest, AnAgentIsNotShutDownForItsUnknownId) {
  leader_->sent(kMaster, ShutdownAgent{Text("The agent was marked gone"), true}, kOfAgent);
  EXPECT_THAT(leader_->found(), ElementsAre());
  leader_->sent(kMaster, ShutdownAgent{Text("Agent id was never assigned")}, kOfAgent);
  EXPECT_THAT(leader_->found(), ElementsAre(HasSubstr("shut an agent down: Agent id was never")));
}

TEST_F(RecognitionCheckerTest, AnAgentOfAnotherClusterIsRefusedAndNothingElse) {
  leader_->handled(kMaster, Elected{{2}, {}, {7}});
  const SessionId session{9};
  const auto refuse = [&](Outbox& out) {
    out.send(session, AgentRefused{});
    out.close(session);
  };
  leader_->handled(kMaster, RegisterAgent{.agent = kAgent, .cluster = {8}}, refuse, session);
  EXPECT_THAT(leader_->found(), ElementsAre());

  leader_->handled(
      kMaster, RegisterAgent{.agent = kAgent, .cluster = {8}},
      [&](Outbox& out) {
        refuse(out);
        out.close(kOfAgent);
      },
      session);
  EXPECT_THAT(leader_->found(),
              ElementsAre(HasSubstr("did something other than refuse an agent of another")));
}

TEST_F(RecognitionCheckerTest, AnAgentOfTheClusterIsNotRefused) {
  leader_->handled(kMaster, Elected{{2}, {}, {7}});
  const auto refuse = [](Outbox& out) { out.send(kOfAgent, AgentRefused{}); };
  leader_->handled(kMaster, RegisterAgent{.agent = kAgent, .cluster = {7}}, refuse, kOfAgent);
  leader_->handled(kMaster, RegisterAgent{.agent = kAgent}, refuse, kOfAgent);
  EXPECT_EQ(leader_->found().size(), 2);
}

TEST_F(RecognitionCheckerTest, ATaskRunsOnceOnAComputer) {
  const TaskInfo task = task_info("a", kAgent);
  const LaunchWatch::Run run{Place{1}, NodeId{1}, kFramework, task};
  checker_.launched(run, {});
  checker_.launched({Place{2}, NodeId{2}, kFramework, task}, {});
  checker_.gone(run, {});
  checker_.launched(run, {});
  EXPECT_THAT(leader_->found(), ElementsAre());
  checker_.launched(run, {});
  EXPECT_THAT(leader_->found(), ElementsAre(HasSubstr("task a of framework 0000000000000001-0000 "
                                                      "was started twice on a machine")));
}

}  // namespace
}  // namespace meseta::recognition_checker_test
