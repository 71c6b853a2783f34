#include "backends/linux/services/master/answer_log.hpp"

#include <gtest/gtest.h>

#include "tests/backends/linux/services/master/registry_entries.hpp"

namespace meseta {
namespace {

struct AnswersOfNamespaces : testing::Test {
  static NamespaceChange request(const std::string& id) {
    return {.name = "shop", .request_id = id, .owner = "alice"};
  }
  void add(const std::string& id, const std::string& text = "done\n") {
    std::vector<EntryChange> changes;
    log.add(request(id), text, changes);
    write_entries(changes, registry);
  }

  RegistryEntries registry;
  AnswerLog log{registry};
};

TEST_F(AnswersOfNamespaces, ARepetitionGetsTheFirstAnswerAlsoFromTheNextLeader) {
  EXPECT_EQ(log.find(request("one")), std::nullopt);
  add("one");
  EXPECT_EQ(log.find(request("one")), "done\n");
  EXPECT_EQ(AnswerLog(registry).find(request("one")), "done\n");
  EXPECT_TRUE(registry.contains("services.answer/shop/one"));
}

TEST_F(AnswersOfNamespaces, AnAnswerIsOnlyForItsNamespaceAndItsOwner) {
  add("one");
  EXPECT_EQ(log.find({.name = "blog", .request_id = "one", .owner = "alice"}), std::nullopt);
  EXPECT_EQ(log.find({.name = "shop", .request_id = "one", .owner = "bob"}), std::nullopt);
}

TEST_F(AnswersOfNamespaces, ARequestWithoutAnIdIsNotRemembered) {
  add("");
  EXPECT_EQ(log.find(request("")), std::nullopt);
  EXPECT_TRUE(registry.empty());
}

TEST_F(AnswersOfNamespaces, ALongAnswerIsCutAfterALine) {
  const std::string line = std::string(AnswerLog::kTextBytesMax / 2 - 1, 'x') + "\n";
  add("fits", line + line);
  add("long", line + line + "more\n");
  EXPECT_EQ(log.find(request("fits")), line + line);
  EXPECT_EQ(log.find(request("long")), line + line);
}

TEST_F(AnswersOfNamespaces, TheOldestAnswerGoesFirstAlsoAtTheNextLeader) {
  add("oldest");  // By name it is the last.
  for (std::size_t i = 1; i < AnswerLog::kAnswersMax; ++i) add(std::to_string(i));
  log = AnswerLog(registry);
  EXPECT_TRUE(log.find(request("oldest")));
  add("newest");
  EXPECT_FALSE(log.find(request("oldest")));
  EXPECT_TRUE(log.find(request("1")));
  EXPECT_EQ(registry.size(), AnswerLog::kAnswersMax);
}

TEST_F(AnswersOfNamespaces, ADamagedAnswerIsSkipped) {
  add("one");
  add("two");
  registry.at("services.answer/shop/one").pop_back();
  EXPECT_FALSE(AnswerLog(registry).find(request("one")));
  EXPECT_TRUE(AnswerLog(registry).find(request("two")));
}

}  // namespace
}  // namespace meseta
