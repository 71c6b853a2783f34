#include "cli/linux/services/namespace_search.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <vector>

namespace meseta::cli::namespace_search {
namespace {

using ::testing::EndsWith;
using Visible = std::vector<VisibleNamespace>;

Visible blog_and_shop() { return {{"blog", {"cache", "web"}}, {"shop", {"db", "web"}}}; }

// The namespace, or else the refusal.
std::string picked(NamespaceSearch search) {
  search.folder = "/state";
  search.masters = "m:5050";
  const auto space = pick_namespace(search);
  return space ? *space : "refused: " + space.error().message;
}

std::string refused(const std::string& rest) {
  return "refused: there are no services in /state, and " + rest;
}

TEST(NamespaceSearch, TheOnlyNamespaceIsTakenEvenIfItLacksTheService) {
  const Visible shop{{"shop", {"web"}}};
  EXPECT_EQ(picked({.visible = shop}), "shop");
  EXPECT_EQ(picked({.visible = shop, .services = {"web"}}), "shop");
  EXPECT_EQ(picked({.visible = shop, .services = {"wbe"}}), "shop");
}

TEST(NamespaceSearch, OfSeveralTheOnlyOneWithAllNamedServicesIsTaken) {
  EXPECT_EQ(picked({.visible = blog_and_shop(), .services = {"db"}}), "shop");
  EXPECT_EQ(picked({.visible = blog_and_shop(), .services = {"web", "cache"}}), "blog");
}

TEST(NamespaceSearch, BesideAFolderInUseOnlyTheOneNamespaceWithANamedServiceIsTaken) {
  const auto found = [](NamespaceSearch search) {
    search.folder = "/state";
    search.masters = "m:5050";
    const OtherNamespaces others = other_namespaces(search);
    return others.chosen + "|" + others.hint;
  };
  const std::string stays = "|using the state folder /state; for the namespaces";
  EXPECT_EQ(found({.visible = blog_and_shop(), .services = {"db"}}), "shop|");
  EXPECT_EQ(found({.visible = blog_and_shop(), .services = {"db"}, .removes = true}),
            stays + " with 'db' at m:5050, add --namespace shop");
  EXPECT_EQ(found({.visible = blog_and_shop(), .services = {"web"}}),
            stays + " with 'web' at m:5050, add --namespace blog or shop");
  EXPECT_EQ(found({.visible = Visible{{"shop", {"web"}}}}),
            stays + " at m:5050, add --namespace shop");
  EXPECT_EQ(found({.visible = blog_and_shop(), .services = {"wbe"}}), "|");
  EXPECT_EQ(found({.visible = refuse("refused"), .services = {"db"}}), "|");
}

TEST(NamespaceSearch, SeveralCandidatesAreListedWithTheFlagThatChooses) {
  Visible three = blog_and_shop();
  three.push_back({"wiki", {"pages"}});
  EXPECT_EQ(picked({.visible = three}),
            "refused: the master m:5050 has several namespaces; add --namespace blog or shop or "
            "wiki, or see `meseta ps --master m:5050`");
  EXPECT_EQ(picked({.visible = three, .services = {"web"}}),
            "refused: the master m:5050 has several namespaces with 'web'; add --namespace blog or "
            "shop, or see `meseta ps --master m:5050`");
}

TEST(NamespaceSearch, ServicesOfDifferentNamespacesAreRefused) {
  EXPECT_EQ(picked({.visible = blog_and_shop(), .services = {"cache", "db"}}),
            refused("the master m:5050 has no namespace with 'cache' and 'db' that you may see; "
                    "see `meseta ps --master m:5050`"));
}

TEST(NamespaceSearch, ACommandThatRemovesTakesNoneAndListsThoseThatFit) {
  const std::string needs =
      "refused: this command needs the name of a namespace on the master m:5050; ";
  EXPECT_EQ(picked({.visible = Visible{{"shop", {"web"}}}, .removes = true}),
            needs + "add --namespace shop");
  EXPECT_EQ(picked({.visible = blog_and_shop(), .services = {"db"}, .removes = true}),
            needs + "add --namespace shop");
  EXPECT_EQ(picked({.visible = blog_and_shop(), .services = {"bd"}, .removes = true}),
            needs + "add --namespace blog or shop");
}

TEST(NamespaceSearch, WithoutNamespacesBothPlacesAreNamed) {
  for (const bool removes : {false, true}) {
    EXPECT_EQ(picked({.visible = Visible(), .removes = removes}),
              refused("the master m:5050 has no namespace that you may see; start some with "
                      "`meseta up FILE`, or see `meseta ps --master m:5050`"));
  }
}

TEST(NamespaceSearch, TheErrorOfTheMasterIsPassedOnWithItsAddressOnce) {
  const std::string failed = "asking the master m:5050 failed: ";
  EXPECT_EQ(picked({.visible = refuse("m:5050: Connection refused")}),
            refused(failed + "Connection refused"));
  EXPECT_EQ(picked({.visible = refuse("check --credential"), .removes = true}),
            refused(failed + "check --credential"));
}

TEST(NamespaceSearch, TheAdviceNamesAtMostTenNamespaces) {
  std::vector<std::string> names{"a", "b", "c", "d", "e", "f", "g", "h", "i", "j"};
  EXPECT_THAT(namespace_advice(names), EndsWith(" or i or j"));
  names.insert(names.end(), {"k", "l"});
  EXPECT_THAT(namespace_advice(names), EndsWith(" or i or j or one of 2 more"));
}

}  // namespace
}  // namespace meseta::cli::namespace_search
