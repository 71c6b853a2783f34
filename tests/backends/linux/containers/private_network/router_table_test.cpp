#include "backends/linux/containers/private_network/router_table.hpp"

#include <gtest/gtest.h>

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

// That of agent 1.
RouterTable router_table_with(std::vector<services::NetworkEntry> entries) {
  RouterTable table;
  RouterTable::Change change;
  table.apply({.whole = true,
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
  const std::vector<std::string> lines = table.names_in("shop");
  EXPECT_EQ(table.as_seen_by(kFirstPrivateIp + 1, lines),
            (std::vector<std::string>{"10.209.0.1 s0 s0.shop", "10.209.0.1 other other.shop",
                                      "10.209.0.4 s1 s1.shop"}));
  EXPECT_EQ(table.as_seen_by(kFirstPrivateIp + 5, lines), lines);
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
  const RouterTable table = router_table_with({open, network_entry("shop", 1)});
  EXPECT_EQ(table.names_in("shop"),
            (std::vector<std::string>{"10.209.0.0 s0 s0.shop", "10.209.0.0 a.b a.b.shop",
                                      "10.209.0.4 s1 s1.shop"}));
  EXPECT_EQ(table.names_in("blog"), std::vector<std::string>{"10.209.0.0 s0.shop"});
  EXPECT_TRUE(table.names_in("other").empty());
  EXPECT_EQ(table.space_of(kFirstPrivateIp + 1), "shop");
  EXPECT_EQ(table.space_of(kFirstPrivateIp + 2), "");
}

TEST(RouterTableTest, ANewLeaderRemovesNeitherAbsentAgentsNorNamespacesThatItCannotRead) {
  RouterTable table = router_table_with({network_entry("shop", 0), network_entry("blog", 1)});
  RouterTable::Change change;
  table.apply({.whole = true, .receiver = {1, 5051}, .kept = {"shop"}}, change);
  EXPECT_TRUE(table.names_in("blog").empty());
  EXPECT_EQ(table.peers().at({2, 5051}).addresses, (std::set<Ip>{kFirstPrivateIp + 2, 0x0adf0002}));
  RouterTable restarted;
  restarted.apply(table.as_update(), change);
  EXPECT_EQ(restarted.whole_script(), table.whole_script());
}

}  // namespace
}  // namespace meseta::private_network
