#include "backends/linux/services/master/namespace_owners.hpp"

#include <gtest/gtest.h>

#include "backends/linux/accounts/accounts.hpp"

namespace meseta {
namespace {

TEST(NamespaceOwners, AreEqualOnlyIfTheSameTeamsMayDeploy) {
  accounts::Accounts all;
  EXPECT_FALSE(NamespaceOwners::of(&all).owner_of({"blog", "", ""}));
  ASSERT_TRUE(all.set("ann", {.role = accounts::Role::Team, .namespaces = {"blog", "ci", "shop"}}));
  ASSERT_TRUE(all.set("bob", {.role = accounts::Role::Team, .namespaces = {"ci"}}));
  const NamespaceOwners owners = NamespaceOwners::of(&all);
  const auto owner_of = [&](const std::string& space, const std::string& last_teams = "") {
    return owners.owner_of({space, accounts::namespace_principal(space), last_teams});
  };
  EXPECT_EQ(owner_of("blog"), owner_of("shop"));
  EXPECT_NE(owner_of("blog"), owner_of("ci"));
  EXPECT_NE(owner_of("blog"), owner_of("front"));
  EXPECT_EQ(owner_of("front"), owner_of("metrics"));
  EXPECT_NE(owner_of("front"), owner_of("left", owners.teams_of("blog")));
  EXPECT_NE(owner_of("blog"), owner_of("left", owners.teams_of("blog")));
}

TEST(NamespaceOwners, ArePrincipalsWithoutAccounts) {
  const NamespaceOwners owners = NamespaceOwners::of(nullptr);
  EXPECT_EQ(owners.owner_of({"blog", "", ""}), owners.owner_of({"shop", "", ""}));
  EXPECT_NE(owners.owner_of({"blog", "ann", ""}), owners.owner_of({"shop", "bob", ""}));
}

}  // namespace
}  // namespace meseta
