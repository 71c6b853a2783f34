#include "backends/linux/containers/private_network/router_table.hpp"

#include <gtest/gtest.h>

#include "engine/event/encoder.hpp"

namespace meseta::private_network {
namespace {

constexpr Ip kFirstPrivateIp = 0x0ad10000;  // 10.209.0.0

// It has one instance on each of the agents 1 and 2.
services::NetworkEntry network_entry(const std::string& space, std::uint32_t number) {
  const Ip ip = kFirstPrivateIp + 4 * number;
  return {.space = space,
          .service = "s" + std::to_string(number),
          .address = ip,
          .members = {{ip + 1, 1, true}, {ip + 2, 2, true}}};
}

// Returns the table of agent 1, with these entries.
RouterTable router_table_with(std::vector<services::NetworkEntry> entries) {
  RouterTable table;
  RouterTable::Change change;
  table.apply({.is_full_table = true,
               .receiver = {1, 5051},
               .entries = std::move(entries),
               .peers = {{{1, 5051}, {1}, 0x0adf0001}, {{2, 5051}, {2}, 0x0adf0002}}},
              change);
  EXPECT_FALSE(table.whole_script().empty());
  return table;
}

TEST(RouterTableTest, TheOnlyInstanceOfAServiceHasItsNames) {
  services::NetworkEntry single = network_entry("shop", 0);
  single.aliases = {"other"};
  single.is_single = true;
  const RouterTable table = router_table_with({single, network_entry("shop", 1)});
  const std::vector<std::string> lines = table.names_for(kFirstPrivateIp + 1);
  EXPECT_EQ(table.as_seen_by(kFirstPrivateIp + 1, lines),
            (std::vector<std::string>{"10.209.0.1 s0 s0.shop", "10.209.0.1 other other.shop",
                                      "10.209.0.4 s1 s1.shop"}));
  EXPECT_EQ(table.as_seen_by(kFirstPrivateIp + 5, lines), lines);
}

TEST(RouterTableTest, ASilentAgentGetsNoConnectionsAsIfItsInstancesDidNotServe) {
  services::NetworkEntry entry = network_entry("shop", 0);
  entry.published = {{.port = 80, .to = 8000}};
  RouterTable avoiding = router_table_with({entry});
  RouterTable told = router_table_with({entry});
  for (const bool is_silent : {true, false}) {
    entry.members[1].serves = !is_silent;
    RouterTable::Change expected;
    told.apply({.entries = {entry}}, expected);
    RouterTable::Change change;
    avoiding.avoid(is_silent ? std::set<std::uint64_t>{2} : std::set<std::uint64_t>(), change);
    EXPECT_NE(change.script, "");
    EXPECT_EQ(change.script, expected.script);
    EXPECT_EQ(change.withdrawn, expected.withdrawn);
    EXPECT_EQ(avoiding.whole_script(), told.whole_script());
  }
}

TEST(RouterTableTest, AChangeIsTheSameAmongFewAndManyServices) {
  std::vector<std::string> scripts;
  for (const std::uint32_t count : {1U, 1'000U}) {
    std::vector<services::NetworkEntry> entries;
    entries.reserve(count);
    for (std::uint32_t i = 0; i < count; ++i) entries.push_back(network_entry("shop", i));
    services::NetworkEntry changed = entries[0];
    changed.members[1].serves = false;
    RouterTable::Change change;
    router_table_with(entries).apply({.entries = {changed}}, change);
    EXPECT_EQ(change.withdrawn, std::set<Ip>{kFirstPrivateIp + 2});
    EXPECT_TRUE(change.renamed.empty());
    scripts.push_back(change.script);
  }
  EXPECT_EQ(scripts[0], scripts[1]);
  EXPECT_TRUE(scripts[0].ends_with(" dnat to 10.209.0.1\n")) << scripts[0];
}

TEST(RouterTableTest, OtherNamespacesSeeOnlyTheNamesThatAllowThem) {
  services::NetworkEntry open = network_entry("shop", 0);
  open.allowed = {"blog"};
  open.aliases = {"a.b"};
  const RouterTable table = router_table_with(
      {open, network_entry("shop", 1), network_entry("blog", 2), network_entry("other", 3)});
  EXPECT_EQ(table.names_for(kFirstPrivateIp + 1),
            (std::vector<std::string>{"10.209.0.0 s0 s0.shop", "10.209.0.0 a.b a.b.shop",
                                      "10.209.0.4 s1 s1.shop"}));
  EXPECT_EQ(table.names_for(kFirstPrivateIp + 9),
            (std::vector<std::string>{"10.209.0.8 s2 s2.blog", "10.209.0.0 s0.shop"}));
  EXPECT_EQ(table.names_for(kFirstPrivateIp + 13),
            std::vector<std::string>{"10.209.0.12 s3 s3.other"});
  EXPECT_EQ(table.space_of(kFirstPrivateIp + 1), "shop");
  EXPECT_EQ(table.space_of(kFirstPrivateIp + 2), "");
}

TEST(RouterTableTest, TheRulesGrowLinearlyWithTheNamespacesInOneNetwork) {
  const auto bytes_for = [](std::uint32_t count) {
    std::vector<services::NetworkEntry> entries;
    for (std::uint32_t i = 0; i < count; ++i) {
      entries.push_back(network_entry("n" + std::to_string(i), i));
      entries.back().membership = {.owner = "ann",
                                   .networks = {{.name = "edge", .external = true}}};
    }
    return router_table_with(entries).whole_script().size();
  };
  EXPECT_LT(bytes_for(1'000), 11 * bytes_for(100));
}

TEST(RouterTableTest, ReleasesWithAndWithoutNetworksReadEachOthersUpdates) {
  services::NetworkEntry entry = network_entry("shop", 0);
  const services::NetworkUpdate plain{.entries = {entry}};
  entry.membership = {"ann", "shop", {{"back", true, false, {"db"}, {"blog"}}}};
  const std::string bytes = to_bytes(services::NetworkUpdate{.entries = {entry}});
  std::string earlier;
  Encoder(earlier, services::kNetworkEncoding).encode(plain);
  EXPECT_TRUE(bytes.starts_with(earlier));
  const auto entries_in = [](const std::string& text) {
    return services::read_network_update(text).value_or(services::NetworkUpdate()).entries;
  };
  EXPECT_TRUE(entries_in(earlier) == plain.entries);
  EXPECT_TRUE(entries_in(bytes + "later fields") == std::vector{entry});
  EXPECT_FALSE(services::read_network_update(bytes.substr(0, earlier.size() + 1)));
  entry.membership.networks[0].name = "back/open";
  EXPECT_FALSE(
      services::read_network_update(to_bytes(services::NetworkUpdate{.entries = {entry}})));
}

TEST(RouterTableTest, ANewLeaderRemovesNeitherAbsentAgentsNorNamespacesThatItCannotRead) {
  RouterTable table = router_table_with({network_entry("shop", 0), network_entry("blog", 1)});
  RouterTable::Change change;
  table.apply({.is_full_table = true, .receiver = {1, 5051}, .kept_namespaces = {"shop"}}, change);
  EXPECT_TRUE(table.names_for(kFirstPrivateIp + 5).empty());
  EXPECT_EQ(table.peers().at({2, 5051}).addresses, (std::set<Ip>{kFirstPrivateIp + 2, 0x0adf0002}));
  RouterTable restarted;
  restarted.apply(table.as_update(), change);
  EXPECT_EQ(restarted.whole_script(), table.whole_script());
}

}  // namespace
}  // namespace meseta::private_network
