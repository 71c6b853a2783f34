#include "services/network/address_book.hpp"

#include "tests/services/service_builders.hpp"

namespace meseta::services::address_book_test {
namespace {

struct SilentHost final : Host {
  Text payload(const Service&, const TaskSpec&, const Instance&) override { return {}; }
};

class AddressBookTest : public testing::Test {
 protected:
  void begin() {
    ready_service(state_, spec_of("web", 2));
    ready_service(state_, spec_);
    web().instances[0].address = "a";
    web().instances[1].address = "b";
    book_.rebuild(state_);
    book_.assign_peers(spec_.task, user());
  }
  Service& web() { return *state_.find("web"); }
  Instance& user() { return state_.find("user")->instances.front(); }
  // The service for which `web` waits then.
  std::string follow(Duration after = {}) {
    static_cast<void>(book_.update(web()));
    stale_.clear();
    static_cast<void>(book_.refresh_instances(*state_.find("user"), host_, Time{} + after, stale_));
    return book_.find_stale_user(state_, web(), Time{} + after).service;
  }

  ServiceSpec spec_ = spec_of("user", 1);
  State state_;
  AddressBook book_;
  SilentHost host_;
  std::set<Text> stale_;
};

TEST_F(AddressBookTest, AnInstanceFollowsItsAgentToAnotherAddressAndItsUserIsReplaced) {
  spec_.task.uses = {"web"};
  begin();
  Instance& first = web().instances[0];
  Instance& second = web().instances[1];
  first.hostname = "node";
  second.agent = first.agent;
  second.hostname = second.address;
  user().peers.at(0).at.address = first.address;
  EXPECT_FALSE(update_agent_ips(web(), {{first.agent, Text("a")}}));
  EXPECT_TRUE(update_agent_ips(web(), {{first.agent, Text("c")}}));
  EXPECT_EQ(first.address + second.address, "cb");
  follow();
  EXPECT_TRUE(stale_.contains(user().task));
}

TEST_F(AddressBookTest, ACanaryGetsOnlyItsShareOfNewUsers) {
  spec_.task.uses = {"web"};
  begin();
  web().terms.update.canary = 1;
  web().target.number = 2;
  web().stage = Service::Stage::Rolling;
  add_instance(web(), 2).address = "c";
  follow();
  std::string peers;
  for (const int number : {3, 4, 5}) {
    Instance next{.task = task_name("user", number)};
    book_.assign_peers(spec_.task, next);
    peers += next.peers.at(0).at.address;
  }
  EXPECT_EQ(peers, "abc");
}

TEST_F(AddressBookTest, AUserRestartsOnlyIfItsOwnPeerGoesAndAnotherIsThere) {
  spec_.task.uses = {"web"};
  begin();
  ASSERT_EQ(user().peers.at(0).at.address, "b");
  web().instances[0].draining = true;
  EXPECT_EQ(follow(), "");
  web().instances[1].draining = true;
  EXPECT_EQ(follow(), "");
  EXPECT_TRUE(stale_.empty());
  web().instances[0].draining = false;
  EXPECT_EQ(follow(), "user");
  EXPECT_TRUE(stale_.contains(user().task));
  EXPECT_EQ(follow(web().terms.update.timeout), "");
}

TEST_F(AddressBookTest, AnInstanceWhoseAgentDoesNotRefillIsReplaced) {
  spec_.task.templates = {{.services = {"web"}, .signal = "HUP"}};
  begin();
  web().instances[0].draining = true;
  EXPECT_EQ(follow(), "user");
  EXPECT_TRUE(stale_.empty());
  EXPECT_EQ(follow(AddressBook::kRefillTimeout), "user");
  EXPECT_TRUE(stale_.contains(user().task));
}

TEST_F(AddressBookTest, UnreachableAgentsAloneEmptyNoListing) {
  begin();
  web().instances[0].phase = Instance::Phase::Lost;
  EXPECT_EQ(listed_addresses(web()).size(), 1);
  web().instances[1].phase = Instance::Phase::Lost;
  EXPECT_EQ(listed_addresses(web()).size(), 2);
  web().instances[0].replaced = true;
  EXPECT_EQ(listed_addresses(web()).size(), 1);
}

}  // namespace
}  // namespace meseta::services::address_book_test
