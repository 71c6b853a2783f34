#include "services/network/network_tables.hpp"

#include <gmock/gmock.h>

#include "engine/event/encoder.hpp"

namespace meseta::services {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;

class NetworkTablesTest : public ::testing::Test {
 protected:
  void hear(NetworkTables::Link link, NetworkReport report = {}) {
    tables_.on_report({link, "host" + std::to_string(link), {link, 5051}, {link}},
                      std::move(report));
  }
  void put(const std::string& service) {
    tables_.put(std::make_shared<NetworkEntry>(NetworkEntry{.space = "shop", .service = service}));
  }
  // Agents 1 and 2 have applied the service `db`.
  void begin() {
    hear(1);
    hear(2);
    put("db");
    const std::uint64_t revision = tables_.take_updates(now_).front().update.revision;
    hear(1, {.applied = revision});
    hear(2, {.applied = revision});
    ASSERT_EQ(tables_.take_routed(now_).size(), 1U);
  }

  Time now_;
  NetworkTables tables_{{}, now_};
};

TEST_F(NetworkTablesTest, AClusterWithoutSuchServicesGetsNoUpdates) {
  hear(1);
  EXPECT_TRUE(tables_.take_updates(now_).empty());
}

TEST_F(NetworkTablesTest, ANewAgentGetsAllAndTheOthersOnlyTheChange) {
  begin();
  put("web");
  hear(3);
  hear(4, {.problem = "not root"});
  const auto all = tables_.take_updates(now_);
  ASSERT_EQ(all.size(), 2U);
  EXPECT_EQ(all[0].links, (std::vector<NetworkTables::Link>{1, 2}));
  EXPECT_EQ(all[0].update.entries.size(), 1U);
  EXPECT_EQ(all[1].links, std::vector<NetworkTables::Link>{3});
  EXPECT_TRUE(all[1].update.is_full_table);
  EXPECT_EQ(all[1].update.entries.size(), 2U);
}

TEST_F(NetworkTablesTest, ANewLeaderWaitsForItsAgentsButNotForEver) {
  tables_.expect({1});
  put("db");
  static_cast<void>(tables_.take_updates(now_));
  EXPECT_TRUE(tables_.take_routed(now_).empty());
  EXPECT_EQ(tables_.take_routed(now_ + NetworkTables::kAgentsWait).size(), 1U);
}

TEST_F(NetworkTablesTest, AnEntryIsRoutedWhenTheLastAgentHasItOrIsTooLate) {
  begin();
  put("web");
  hear(1, {.applied = tables_.take_updates(now_).front().update.revision});
  hear(2, {.applied = UINT64_MAX});  // This revision comes from another leader.
  EXPECT_TRUE(tables_.take_routed(now_ + seconds(29)).empty());
  EXPECT_TRUE(tables_.problems(now_ + seconds(29)).empty());
  EXPECT_EQ(tables_.take_routed(now_ + seconds(30)).size(), 1U);
  EXPECT_EQ(tables_.problems(now_ + seconds(30)),
            std::vector<std::string>{"host2 is not applying changes to the private network"});
}

TEST_F(NetworkTablesTest, TheInstancesOfALostAgentStayReachableForAWhile) {
  begin();
  tables_.on_disconnected(2, now_);
  EXPECT_TRUE(tables_.take_updates(now_ + minutes(14)).empty());
  const auto all = tables_.take_updates(now_ + minutes(15));
  ASSERT_EQ(all.size(), 1U);
  EXPECT_TRUE(all[0].update.has_all_peers);
  EXPECT_EQ(all[0].update.peers.size(), 1U);
}

TEST_F(NetworkTablesTest, AnEntryWaitsForTheRouterOfAnAgentThatRestarts) {
  begin();
  tables_.on_disconnected(2, now_);
  put("web");
  hear(1, {.applied = tables_.take_updates(now_).front().update.revision});
  EXPECT_TRUE(tables_.take_routed(now_ + seconds(12)).empty());
  hear(2);
  EXPECT_TRUE(tables_.take_routed(now_ + seconds(12)).empty());
  hear(2, {.applied = tables_.take_updates(now_ + seconds(12)).back().update.revision});
  EXPECT_EQ(tables_.take_routed(now_ + seconds(12)).size(), 1U);
}

TEST_F(NetworkTablesTest, TheWaitForAnAgentEndsWhenItsMachineIsSilentOrTheTimeIsOver) {
  begin();
  tables_.on_disconnected(2, now_);
  for (const bool is_silent : {true, false}) {
    put(is_silent ? "web" : "api");
    NetworkReport report{.applied = tables_.take_updates(now_).front().update.revision};
    if (is_silent) report.silent = {2};
    hear(1, report);
    EXPECT_EQ(tables_.take_routed(now_).size(), is_silent ? 1U : 0U);
  }
  EXPECT_EQ(tables_.take_routed(now_ + NetworkTables::kAgentsWait).size(), 1U);
}

TEST_F(NetworkTablesTest, ANewLeaderDoesNotWaitForAMachineThatMostRoutersFindSilent) {
  tables_.expect({1, 2, 3});
  hear(1);
  hear(3);
  put("db");
  const std::uint64_t revision = tables_.take_updates(now_).front().update.revision;
  hear(1, {.applied = revision, .router = 1, .silent = {2, 9}});
  hear(3, {.applied = revision, .router = 3, .silent = {9}});
  EXPECT_TRUE(tables_.take_routed(now_).empty());
  hear(3, {.applied = revision, .router = 3, .silent = {2}});
  EXPECT_EQ(tables_.take_routed(now_).size(), 1U);
}

TEST_F(NetworkTablesTest, AnAgentThatCrashesAgainAndAgainIsAwaitedOnlyOnce) {
  begin();
  tables_.on_disconnected(2, now_);
  put("web");
  for (int second = 0; second <= 60; second += 5) {
    const Time now = now_ + seconds(second);
    hear(2, {.router = 2});
    const auto updates = tables_.take_updates(now);
    hear(1, {.applied = updates.front().update.revision});
    tables_.on_disconnected(2, now);
    EXPECT_EQ(tables_.take_routed(now).size(), second == 60 ? 1U : 0U);
  }
}

TEST_F(NetworkTablesTest, ANewInstanceServesOnlyWhenAllRoutersKnowIt) {
  using Members = std::vector<NetworkEntry::Member>;
  const auto send = [&] {
    const NetworkUpdate update = tables_.take_updates(now_).back().update;
    hear(1, {.applied = update.revision});
    hear(2, {.applied = update.revision});
    return update.entries.back().members;
  };
  const auto put_members = [&](const Members& members) {
    NetworkTables::Entry entry = std::make_shared<NetworkEntry>(
        NetworkEntry{.space = "shop", .service = "web", .members = members});
    tables_.put(entry);
    return entry;
  };
  begin();
  put_members({{11, 1, true}});
  send();
  ASSERT_EQ(tables_.take_routed(now_).size(), 1U);
  const auto wanted = put_members({{11, 1, false}, {12, 1, true}});
  EXPECT_EQ(send(), (Members{{11, 1, true}, {12, 1, false}}));
  EXPECT_THAT(tables_.take_routed(now_), ElementsAre(testing::Ne(wanted)));
  EXPECT_EQ(send(), wanted->members);
  EXPECT_THAT(tables_.take_routed(now_), ElementsAre(wanted));
}

TEST_F(NetworkTablesTest, AnAddressOfAnotherRangeIsAProblem) {
  tables_.put(std::make_shared<NetworkEntry>(
      NetworkEntry{.space = "shop", .service = "db", .address = parse_ip("10.192.1.1")}));
  EXPECT_THAT(tables_.problems(now_), ElementsAre(HasSubstr("10.192.1.1, which is outside")));
}

TEST_F(NetworkTablesTest, OnlyMachinesThatBothRunAreToldToOpenPorts) {
  begin();
  hear(1, {.silent = {2}});
  EXPECT_THAT(tables_.problems(now_), ElementsAre(HasSubstr("host2 does not answer")));
  hear(2, {.silent = {1}});
  EXPECT_THAT(tables_.problems(now_), ElementsAre(HasSubstr("open the UDP ports")));
  hear(1, {.unreached = {{2, 5051}}});
  hear(2, {.faults = {"it burns"}});
  EXPECT_THAT(tables_.problems(now_), ElementsAre(HasSubstr("MTU"), "on host2, it burns"));
}

TEST_F(NetworkTablesTest, AgentsKeepTheirRoutersUnlessTwoClaimTheSame) {
  const Ip wish = IpRange().routers().first + 7;
  hear(1, {.router = wish});
  hear(2, {.router = wish});
  const auto peers = tables_.take_updates(now_).front().update.peers;
  ASSERT_EQ(peers.size(), 2U);
  EXPECT_EQ(peers[0].router, wish);
  EXPECT_NE(peers[1].router, wish);
  EXPECT_TRUE(IpRange().routers().contains(peers[1].router));
}

TEST_F(NetworkTablesTest, MachinesThatSwapTheirAddressesKeepTheirRouters) {
  const Ip first = IpRange().routers().first;
  hear(1, {.router = first + 1});
  hear(2, {.router = first + 2});
  tables_.on_report({3, "host1", {2, 5051}, {1}}, {.router = first + 1});
  tables_.on_report({4, "host2", {1, 5051}, {2}}, {.router = first + 2});
  EXPECT_EQ(tables_.take_updates(now_).back().update.peers,
            (std::vector<NetworkPeer>{{{1, 5051}, {2}, first + 2}, {{2, 5051}, {1}, first + 1}}));
}

TEST(NetworkMessages, AppendedListsArriveAndMayBeMissing) {
  const NetworkReport report{.router = 7, .silent = {2}, .faults = {"it burns"}};
  EXPECT_EQ(read_network_report(to_bytes(report)), report);
  std::string of_older_agent;
  Encoder(of_older_agent, kNetworkEncoding).encode(report);
  EXPECT_EQ(read_network_report(of_older_agent), NetworkReport{.router = 7});
  const NetworkUpdate update{.departed = {3}};
  EXPECT_EQ(read_network_update(to_bytes(update)).value_or(NetworkUpdate()).departed,
            update.departed);
}

TEST(NetworkMessages, NoCutOrStrangeUpdateIsRead) {
  NetworkUpdate update{.entries = {{.space = "shop", .service = "db", .aliases = {"pg"}}}};
  const std::string bytes = to_bytes(update);
  EXPECT_EQ(read_network_update(bytes).value_or(NetworkUpdate()).entries, update.entries);
  std::string of_older_master;
  Encoder(of_older_master, kNetworkEncoding).encode(update);
  std::string with_joins = of_older_master;
  Encoder(with_joins, kNetworkEncoding).encode(update.entries[0].membership);
  for (std::size_t size = 0; size < bytes.size(); ++size) {
    const std::string part = bytes.substr(0, size);
    const bool is_whole = part == of_older_master || part == with_joins;
    EXPECT_EQ(read_network_update(part).has_value(), is_whole) << size;
  }
  update.entries[0].aliases = {"pg\n10.0.0.1 bank"};
  EXPECT_FALSE(read_network_update(to_bytes(update)));
}

TEST_F(NetworkTablesTest, NewAgentsShareOneEncodingButEachIsNamedInIt) {
  put("db");
  // The encoded endpoints differ in length.
  for (const NetworkTables::Link link : {300U, 1U, 70'000U}) hear(link);
  const auto all = tables_.take_updates(now_);
  ASSERT_EQ(all.size(), 1U);
  std::size_t nth = 0;
  all[0].encode([&](NetworkTables::Link link, const std::string& bytes) {
    EXPECT_EQ(bytes, to_bytes(all[0].update_for(nth++)));
    EXPECT_EQ(read_network_update(bytes).value_or(NetworkUpdate()).receiver,
              (Endpoint{link, 5051}));
  });
  EXPECT_EQ(nth, 3U);
}

}  // namespace
}  // namespace meseta::services
