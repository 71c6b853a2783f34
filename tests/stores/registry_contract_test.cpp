// The rules of registry_store.hpp, for each store.
#include <atomic>
#include <thread>

#include "tests/stores/store_fixture.hpp"

namespace meseta {
namespace {

class RegistryContract : public StoreFixture {
 protected:
  const std::shared_ptr<RegistryStore> leader_ = registry();
  const ClusterIdentity identity_ = leader_->claim({}).value().identity;
};

TEST_F(RegistryContract, AClaimReturnsAllThatWasConfirmedAndALaterEpoch) {
  for (const auto& records : {weight("a", 1), weight("b", 2), weight("a", 3)}) {
    ASSERT_TRUE(leader_->append(records, identity_.epoch));
  }
  ASSERT_TRUE(leader_->put(std::vector<EntryChange>{{"acls", "1"}, {"whitelist", "2"}}));
  ASSERT_TRUE(leader_->put(std::vector<EntryChange>{{"acls", "3"}, {"whitelist"}}));
  const auto next = registry()->claim({});
  ASSERT_EQ(weights_in(next), (Weights{{"a", 3}, {"b", 2}}));
  EXPECT_EQ(next->entries, (RegistryEntries{{"acls", "3"}}));
  EXPECT_EQ(next->identity.id, identity_.id);
  EXPECT_GT(next->identity.epoch, identity_.epoch);
}

TEST_F(RegistryContract, ADeposedLeaderAppendsNothing) {
  const auto next = registry();
  const Epoch epoch = next->claim({}).value().identity.epoch;
  EXPECT_FALSE(leader_->append(weight("old", 1), identity_.epoch));
  EXPECT_TRUE(next->append(weight("new", 1), epoch));
  EXPECT_EQ(weights_in(registry()->claim({})), (Weights{{"new", 1}}));
}

TEST_F(RegistryContract, ARecordCanBeLargerThanARequestOfTheStore) {
  const std::string role(3'000'000, 'r');
  ASSERT_TRUE(leader_->append(weight(role, 1), identity_.epoch));
  EXPECT_TRUE(weights_in(registry()->claim({})) == (Weights{{role, 1}}));
}

TEST_F(RegistryContract, AMasterOfAnotherClusterDeposesNobody) {
  ASSERT_TRUE(leader_->append(weight("a", 1), identity_.epoch));
  const auto refused = registry()->claim({.wanted = {identity_.id.value == 7 ? 8U : 7U}});
  ASSERT_FALSE(refused);
  EXPECT_THAT(refused.error().message, testing::HasSubstr(to_string(identity_.id)));
  EXPECT_TRUE(leader_->append(weight("a", 2), identity_.epoch));
}

TEST_F(RegistryContract, ADeposedLeaderPutsNothing) {
  const auto next = registry();
  ASSERT_TRUE(next->claim({}));
  ASSERT_TRUE(next->put(Changes{{"acls", "new"}}));
  EXPECT_FALSE(leader_->put(Changes{{"acls", "old"}, {"other", "old"}}));
  EXPECT_FALSE(leader_->put(Changes{{"acls"}}));
  EXPECT_EQ(registry()->claim({}).value().entries, (RegistryEntries{{"acls", "new"}}));
}

TEST_F(RegistryContract, AnEntryCanHaveAnyNameAndValue) {
  const RegistryEntries entries{{"services/../a b'", std::string("\0\xff", 2)},
                                {"", ""},
                                {"large", std::string(2'000'000, 'v')}};
  for (const auto& [name, value] : entries) ASSERT_TRUE(leader_->put(Changes{{name, value}}));
  EXPECT_GT(leader_->bytes(), 2'000'000U);
  EXPECT_TRUE(registry()->claim({}).value().entries == entries);
}

TEST_F(RegistryContract, ItStaysSmallWhetherOneLeaderChangesItOrMany) {
  const std::string large(5'000, 'r');
  ASSERT_TRUE(leader_->put(Changes{{"acls", "kept"}}));
  for (const bool records : {true, false}) {
    std::shared_ptr<RegistryStore> leader;
    Epoch epoch;
    for (int i = 0; i < 40; ++i) {
      if (i == 0 || i > 20) {
        leader = registry(10'000);
        epoch = leader->claim({}).value().identity.epoch;
      }
      if (records) {
        ASSERT_TRUE(leader->append(weight(large, i), epoch));
      } else {
        ASSERT_TRUE(leader->put(Changes{{"other", large}}));
      }
      ASSERT_THAT(leader->bytes(), testing::AllOf(testing::Gt(5'000U), testing::Lt(50'000U))) << i;
    }
  }
  const auto stored = registry()->read();
  ASSERT_TRUE(weights_in(stored) == (Weights{{large, 39}}));
  EXPECT_LT(stored->records.size(), 10U);
  EXPECT_TRUE(stored->entries == (RegistryEntries{{"acls", "kept"}, {"other", large}}));
}

TEST_F(RegistryContract, AReaderSeesWholeWritesAndAllConfirmedOnesAndDisturbsNoLeader) {
  const std::string large(100'000, 'r');
  std::atomic<int> confirmed = 0;
  std::atomic<bool> writes = true;
  const std::jthread writer([&] {
    for (int i = 1; i <= 40; ++i) {
      const std::string text = std::to_string(i);
      EXPECT_TRUE(
          leader_->append(std::vector{weight(large, i)[0], weight("a", i)[0]}, identity_.epoch));
      EXPECT_TRUE(leader_->put(Changes{{"first", text}, {"second", text}}));
      confirmed = i;
    }
    writes = false;
  });
  const auto reader = registry();
  do {
    const int before = confirmed;
    auto content = reader->read();
    ASSERT_TRUE(content) << content.error().message;
    Weights weights = weights_in(content);
    ASSERT_GE(weights["a"], before);
    ASSERT_EQ(weights["a"], weights[large]);
    ASSERT_EQ(content->entries["first"], content->entries["second"]);
  } while (writes);
}

TEST_F(RegistryContract, AReplacementLeavesNothingAndTheEpochNeverGoesBack) {
  ASSERT_TRUE(leader_->append(weight("old", 1), identity_.epoch));
  ASSERT_TRUE(leader_->put(Changes{{"acls", "old"}, {"other", "old"}}));
  Epoch latest = identity_.epoch;
  for (const Epoch epoch : {Epoch{500}, Epoch{3}}) {
    const RegistryContent content{
        {{7}, epoch}, kEncoding - 1, {WeightsUpdated{{{Text("new"), 2}}}}, {{"whitelist", "new"}}};
    ASSERT_TRUE(registry()->replace(content));
    EXPECT_FALSE(leader_->append(weight("late", 1), identity_.epoch));
    const auto stored = registry()->read();
    ASSERT_EQ(weights_in(stored), (Weights{{"new", 2}}));
    EXPECT_EQ(stored->entries, content.entries);
    EXPECT_EQ(stored->encoding, content.encoding);
    EXPECT_EQ(stored->identity.id, content.identity.id);
    EXPECT_GT(stored->identity.epoch, std::max(epoch, latest));
    latest = stored->identity.epoch;
  }
}

using EmptyStore = StoreFixture;

TEST_F(EmptyStore, HasNoEpochAndTakesNoWriteWithoutAClaim) {
  EXPECT_FALSE(registry()->append(weight("a", 1), {}));
  EXPECT_FALSE(registry()->put(Changes{{"acls", "1"}}));
  EXPECT_EQ(registry()->read().value().identity.epoch, Epoch());
}

TEST_F(EmptyStore, ARegistryThatHasMovedIsRefusedUntilItIsReplaced) {
  ASSERT_TRUE(registry()->replace({.identity = {{7}}, .entries = {{"acls", "1"}}}));
  const Epoch outdated = registry()->read().value().identity.epoch;
  const Epoch epoch = registry()->claim({}).value().identity.epoch;
  EXPECT_FALSE(registry()->mark_moved("/new place", outdated));
  ASSERT_TRUE(registry()->mark_moved("/new place", epoch));
  EXPECT_THAT(weights_in(registry()->claim({})),
              testing::ElementsAre(testing::Key(testing::HasSubstr("moved to /new place"))));
  const RegistryContent left = registry()->read().value();
  EXPECT_EQ(left.moved_to, "/new place");
  EXPECT_EQ(left.entries, (RegistryEntries{{"acls", "1"}}));
  ASSERT_TRUE(registry()->replace({.identity = {{7}}}));
  EXPECT_GT(registry()->claim({}).value().identity.epoch, epoch);
}

}  // namespace
}  // namespace meseta
