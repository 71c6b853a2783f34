#include "backends/linux/daemon/election/folder_election.hpp"

#include <gtest/gtest.h>

#include <filesystem>

#include "tests/backends/linux/temp_folder.hpp"
#include "tests/backends/linux/waiting.hpp"

namespace meseta {
namespace {

constexpr Duration kTakeoverMax = seconds(3);  // Much less on an idle machine.
constexpr Duration kTimeout = seconds(1);      // The timeout of a lease.

class FolderElectionTest : public testing::Test {
 protected:
  struct Candidate {
    std::unique_ptr<FolderElection> election;
    Election::Tenure tenure = Election::Tenure::Lease;
    bool able = true;
    bool leads = false;
    std::uint32_t replaced = 0;
    std::string leader;
  };

  Result<std::unique_ptr<FolderElection>> enter(bool stand_by) { return enter(stand_by, reactor_); }
  Result<std::unique_ptr<FolderElection>> enter(bool stand_by, Reactor& reactor) {
    return FolderElection::enter(reactor, log_, folder_.path(),
                                 {.standby = stand_by, .timeout = kTimeout});
  }

  void run(Candidate& candidate, const std::string& address, bool stand_by = true) {
    run(candidate, address, stand_by, reactor_);
  }
  void run(Candidate& candidate, const std::string& address, bool stand_by, Reactor& reactor) {
    candidate.election = *enter(stand_by, reactor);
    ASSERT_TRUE(candidate.election->run(
        address, {.elected = [&candidate]() -> Result<Election::Tenure> {
                    if (!candidate.able) return refuse("not able");
                    candidate.leads = true;
                    return candidate.tenure;
                  },
                  .deposed = [&candidate] { candidate.leads = false; },
                  .leader_changed = [&candidate](const auto& leader) { candidate.leader = leader; },
                  .prepare =
                      [&candidate](const Election::Mandate& mandate) {
                        candidate.replaced = mandate.replaced;
                        return [] {};
                      }}));
  }

  void wait_until(const bool& happened, Duration most = kTakeoverMax) {
    const Time end = reactor_.clock().now() + most;
    while (!happened && reactor_.clock().now() < end) reactor_.run_for(milliseconds(10));
    EXPECT_TRUE(happened);
  }

  TempFolder folder_;  // The reactor's threads write there until it ends.
  Reactor reactor_;
  Reactor hanging_;  // This reactor never runs, like that of a process that hangs.
  EventLog log_{LogLevel::Off};
  Candidate a_;
  Candidate b_;
};

TEST_F(FolderElectionTest, AStandbyKnowsTheLeaderAndReplacesIt) {
  {
    Reactor process;
    run(a_, "a:1", true, process);
    run(b_, "b:1");
    reactor_.run_for(milliseconds(500));
    EXPECT_TRUE(eventually(reactor_, [&] { return b_.leader == "a:1"; }));
    EXPECT_FALSE(b_.leads);
    a_.election.reset();
  }
  wait_until(b_.leads);
  EXPECT_EQ(b_.leader, "");
}

TEST_F(FolderElectionTest, ASecondMasterMustStandBy) {
  run(a_, "a:1", false);
  const auto second = enter(false);
  ASSERT_FALSE(second);
  EXPECT_NE(second.error().message.find("--standby"), std::string::npos);
}

TEST_F(FolderElectionTest, AStandbyReplacesAMasterThatResigns) {
  run(a_, "a:1");
  run(b_, "b:1");
  a_.election->resign();
  EXPECT_FALSE(a_.leads);
  wait_until(b_.leads);
  reactor_.run_for(milliseconds(1'100));
  EXPECT_TRUE(eventually(reactor_, [&] { return a_.leader == "b:1"; }));
  EXPECT_FALSE(a_.leads);
}

TEST_F(FolderElectionTest, WithoutStandbyAMasterLeadsAgain) {
  run(a_, "a:1", false);
  a_.election->resign();
  EXPECT_FALSE(a_.leads);
  EXPECT_FALSE(enter(false));
  wait_until(a_.leads);
}

TEST_F(FolderElectionTest, AMasterThatFailsToLeadReleasesTheLock) {
  run(a_, "a:1");
  b_.able = false;
  run(b_, "b:1");
  a_.election->resign();
  wait_until(a_.leads);
  EXPECT_FALSE(b_.leads);
}

TEST_F(FolderElectionTest, AMasterThatHasLostTheLockIsDeposed) {
  run(a_, "a:1");
  std::filesystem::remove(folder_.path("daemon.lock"));
  run(b_, "b:1");
  EXPECT_TRUE(b_.leads);
  reactor_.run_for(kTakeoverMax);
  EXPECT_TRUE(eventually(reactor_, [&] { return a_.leader == "b:1"; }));
  EXPECT_FALSE(a_.leads);
}

TEST_F(FolderElectionTest, ALeaderThatHangsIsReplacedWhenItsLeaseHasEnded) {
  run(a_, "a:1", true, hanging_);
  EXPECT_TRUE(a_.election->has_valid_lease());
  run(b_, "b:1");
  wait_until(b_.leads, seconds(30));
  EXPECT_FALSE(a_.election->has_valid_lease());
  EXPECT_EQ(b_.replaced, 1U);

  hanging_.run_for(seconds(2));  // It goes on, and notices.
  EXPECT_FALSE(a_.leads);
  EXPECT_TRUE(b_.leads);
  reactor_.run_for(kTimeout + kTimeout);
  EXPECT_TRUE(b_.election->has_valid_lease()) << "a lease is renewed";

  b_.election->resign();
  const Time end = reactor_.clock().now() + kTakeoverMax;
  while (!a_.leads && reactor_.clock().now() < end) hanging_.run_for(milliseconds(10));
  EXPECT_TRUE(a_.leads) << "at once, as nobody hangs";
  EXPECT_EQ(a_.replaced, 1U);
}

TEST_F(FolderElectionTest, WithoutALeaseALeaderIsNotReplaced) {
  a_.tenure = Election::Tenure::UntilExit;
  run(a_, "a:1", true, hanging_);
  run(b_, "b:1");
  reactor_.run_for(kTakeoverMax);
  EXPECT_TRUE(a_.election->has_valid_lease());
  EXPECT_FALSE(b_.leads);
}

// The master that was about to replace the leader has ended before the lease of that.
TEST_F(FolderElectionTest, WhoeverReplacesAMasterThatWaitedWaitsToo) {
  folder_.write("daemon.lock", "leads 1000 9\n");
  folder_.write("daemon-1.lock", "waits 1000 2\n");
  run(b_, "b:1");
  reactor_.run_for(kTimeout);
  EXPECT_FALSE(b_.leads);
  wait_until(b_.leads);
  EXPECT_EQ(b_.replaced, 1U);
}

TEST_F(FolderElectionTest, IgnoresAnInvalidLeaderAddress) {
  run(a_, "a:1");
  folder_.write("leader", "a:1 <b>");
  run(b_, "b:1");
  EXPECT_EQ(b_.leader, "");
}

}  // namespace
}  // namespace meseta
