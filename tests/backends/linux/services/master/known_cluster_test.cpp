#include "backends/linux/services/master/known_cluster.hpp"

#include <gtest/gtest.h>

#include "backends/linux/services/master/entry_format.hpp"
#include "tests/builders/agent.hpp"

namespace meseta {
namespace {

struct ClusterOfNamespaces : testing::Test {
  const ClusterUpdate news{
      .frameworks = {{{.id = "f1", .name = "shop"}, {.id = "f2", .name = "blog"}}},
      .volumes = {{{.mark = "v1", .name = "shop"}, {.mark = "v2", .name = "old"}}}};
  KnownCluster cluster;
};

TEST_F(ClusterOfNamespaces, NewsOfAgentsAddUpAndOnlyTheyChangeTheRevision) {
  const std::string info = encoded_bytes(*agent_info());
  cluster.apply({.agents = {{"a", info, true}}}, {});
  cluster.apply({.agents = {{"b", info, false}}}, {});
  EXPECT_EQ(cluster.agents().size(), 2);
  const std::uint64_t revision = cluster.agents_revision();
  cluster.apply(news, {});
  EXPECT_EQ(cluster.agents_revision(), revision);
  cluster.apply({.agents = {{"a", ""}}}, {});
  EXPECT_NE(cluster.agents_revision(), revision);
  ASSERT_EQ(cluster.agents().size(), 1);
  EXPECT_FALSE(cluster.agents().front().offered);
}

TEST_F(ClusterOfNamespaces, AListOfFrameworksOrVolumesReplacesOnlyItsOwnKind) {
  cluster.apply(news, {});
  EXPECT_EQ(cluster.names(), (std::vector<std::string>{"blog", "old", "shop"}));
  EXPECT_EQ(cluster.frameworks("shop").at(0)->id, "f1");
  cluster.apply({.frameworks = std::vector<SeenFramework>()}, {});
  EXPECT_TRUE(cluster.frameworks("shop").empty());
  EXPECT_EQ(cluster.volumes("shop").at(0)->mark, "v1");
}

TEST_F(ClusterOfNamespaces, WhatIsBeingRemovedIsHiddenFromLateNewsForTenMinutes) {
  cluster.note_removing("f1", {});
  cluster.note_removing("v1", {});
  cluster.apply(news, Time{} + minutes(10));
  EXPECT_TRUE(cluster.frameworks("shop").empty() && cluster.volumes("shop").empty());
  EXPECT_EQ(cluster.frameworks("blog").size(), 1);
  cluster.apply({}, Time{} + minutes(11));
  EXPECT_EQ(cluster.frameworks("shop").size(), 1);
  EXPECT_EQ(cluster.volumes("shop").size(), 1);
}

}  // namespace
}  // namespace meseta
