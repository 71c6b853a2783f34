// The rules of registry_store.hpp, for each store.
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

}  // namespace
}  // namespace meseta
