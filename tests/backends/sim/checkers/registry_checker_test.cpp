#include "backends/sim/checkers/registry_checker.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/backends/sim/checkers/feed.hpp"

namespace meseta {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;

constexpr NodeId kFirst{0};
constexpr NodeId kSecond{1};

Record admission(std::uint32_t number, std::uint32_t epoch = 1) {
  return AgentAdmitted{{epoch, number}, {}};
}

// The first master has written three agents. Two of them are durable.
class RegistryCheckerTest : public testing::Test {
 protected:
  RegistryCheckerTest() {
    feed_.handled(kFirst, Elected{{1}, {}}, [](Outbox& out) {
      for (std::uint32_t i = 1; i <= 3; ++i) out.persist(i, admission(i));
    });
    feed_.handled(kFirst, Stored{2});
  }

  RegistryChecker checker_;
  Feed feed_{checker_};
};

TEST_F(RegistryCheckerTest, TheNextLeaderMayHaveWhatWasOnItsWayOrNot) {
  feed_.handled(kSecond, Elected{{2}, {admission(1), admission(2)}});
  EXPECT_THAT(feed_.found(), ElementsAre());
}

TEST_F(RegistryCheckerTest, WhatWasOnItsWayMayHaveArrived) {
  feed_.handled(kSecond, Elected{{2}, {admission(1), admission(2), admission(3)}});
  feed_.handled(kFirst, Stored{3});
  EXPECT_THAT(feed_.found(), ElementsAre());
}

TEST_F(RegistryCheckerTest, WhatWasDurableIsNotUndone) {
  feed_.handled(kSecond, Elected{{2}, {admission(1)}});
  EXPECT_THAT(feed_.found(),
              ElementsAre(HasSubstr(
                  "node 1: registry: the new leader is missing a record that was durable")));
}

TEST_F(RegistryCheckerTest, NothingIsDurableThatNobodyWrote) {
  feed_.handled(kSecond, Elected{{2}, {admission(1), admission(2), admission(4)}});
  EXPECT_THAT(feed_.found(), ElementsAre(HasSubstr("that no master wrote")));
}

TEST_F(RegistryCheckerTest, WhatTheNextLeaderHasNotIsNotToldToBeDurable) {
  feed_.handled(kSecond, Elected{{2}, {admission(1), admission(2)}});
  feed_.handled(kFirst, Stored{3});
  EXPECT_THAT(feed_.found(),
              ElementsAre(HasSubstr("node 0: registry: the store reported a record")));
}

TEST_F(RegistryCheckerTest, WhatAnOldLeaderWritesIsNeverDurable) {
  feed_.handled(kSecond, Elected{{2}, {admission(1), admission(2)}});
  const auto writes = [](Outbox& out) { out.persist(4, AgentForgotten{{1, 1}}); };
  feed_.handled(kFirst, Alarm{}, writes);
  feed_.handled(kSecond, Alarm{}, writes);
  feed_.handled(kSecond, Stored{4});
  feed_.handled(NodeId{2}, Elected{{3}, {admission(1), admission(2), AgentForgotten{{1, 1}}}});
  EXPECT_THAT(feed_.found(), ElementsAre());
  feed_.handled(kFirst, Stored{4});
  EXPECT_THAT(feed_.found(),
              ElementsAre(HasSubstr("node 0: registry: the store reported a record")));
}

TEST_F(RegistryCheckerTest, NoTwoMastersHaveTheSameEpoch) {
  feed_.handled(kSecond, Elected{{1}, {admission(1), admission(2)}});
  EXPECT_THAT(feed_.found(),
              ElementsAre(HasSubstr("elected with epoch 1, which node 0 has already used")));
}

TEST_F(RegistryCheckerTest, WhoStoodStillMayHearLateThatItLed) {
  feed_.handled(kSecond, Elected{{3}, {admission(1), admission(2)}});
  feed_.handled(NodeId{2}, Elected{{2}, {admission(1)}});
  feed_.handled(kSecond, Alarm{}, [](Outbox& out) { out.persist(1, admission(1, 3)); });
  feed_.handled(kSecond, Stored{1});
  EXPECT_THAT(feed_.found(), ElementsAre());
}

TEST_F(RegistryCheckerTest, AnIdIsNewInItsOwnEpochOnly) {
  feed_.handled(kSecond, Elected{{2}, {admission(1), admission(2)}}, [](Outbox& out) {
    out.persist(1, admission(1));  // The agent is known, and its description has changed.
    out.persist(2, admission(1, 2));
    out.persist(3, admission(4));
  });
  EXPECT_THAT(
      feed_.found(),
      ElementsAre(HasSubstr(
          "registry: 0000000000000001-S4 is a new id, expected an id from the master's epoch 2")));
}

TEST_F(RegistryCheckerTest, AfterABackupTheNextLeaderHasItsRecordsOnly) {
  checker_.restored(1, {});
  feed_.handled(kSecond, Elected{{2}, {admission(1)}});
  EXPECT_THAT(feed_.found(), ElementsAre());
  feed_.handled(NodeId{2}, Elected{{3}, {}});
  EXPECT_THAT(feed_.found(),
              ElementsAre(HasSubstr(
                  "node 2: registry: the new leader is missing a record that was durable")));
}

TEST_F(RegistryCheckerTest, ABackupLacksNothingOfItsTime) {
  checker_.restored(2, {});
  feed_.handled(kSecond, Elected{{2}, {admission(1)}});
  EXPECT_THAT(feed_.found(),
              ElementsAre(HasSubstr(
                  "node 1: registry: the new leader is missing a record that was durable")));
}

TEST_F(RegistryCheckerTest, AnIdIsNotAssignedAgainAfterABackup) {
  const auto admit = [](const char* host) {
    return [host](Outbox& out) {
      out.persist(1, AgentAdmitted{{2, 1}, make_ref(AgentInfo{.hostname = Text(host)})});
    };
  };
  const std::vector<Record> records = {admission(1), admission(2)};
  feed_.handled(kSecond, Elected{{2}, records}, admit("a"));
  checker_.restored(2, {});
  feed_.handled(NodeId{2}, Elected{{3}, records}, admit("a"));
  EXPECT_THAT(feed_.found(), ElementsAre());
  feed_.handled(NodeId{2}, Alarm{}, admit("b"));
  EXPECT_THAT(feed_.found(),
              ElementsAre(HasSubstr("0000000000000002-S1 was assigned twice, now to b")));
}

}  // namespace
}  // namespace meseta
