// What only a folder has: the files of earlier releases, and a copy after a leader has hung.
#include <filesystem>

#include "backends/linux/io/store/entry_files.hpp"
#include "tests/stores/store_fixture.hpp"

namespace meseta {
namespace {

class FolderStore : public StoreFixture {
 protected:
  void save(const Changes& changes) {
    const auto leader = registry();
    ASSERT_TRUE(leader->claim({}));
    ASSERT_TRUE(leader->put(changes));
  }
  void elect_earlier_release() {
    ASSERT_TRUE(RecordLog::open(folder_.path("registry.db")).value()->raise_epoch());
  }
  std::string file(const std::string& name) {
    return EntryFiles::read(folder_.path(), name).value().value_or("none");
  }
};

TEST_F(FolderStore, WhatAnEarlierReleaseHasSavedOrRemovedCounts) {
  save({{"acls", "1"}, {"whitelist", "2"}, {"other", "3"}});
  EXPECT_EQ(file("acls") + file("whitelist") + file("other"), "12none");
  elect_earlier_release();
  folder_.write("acls.saved", "revoked");
  std::filesystem::remove(folder_.path("whitelist.saved"));
  const RegistryEntries expected{{"acls", "revoked"}, {"other", "3"}};
  for (int election = 0; election < 2; ++election) {
    EXPECT_EQ(registry()->read().value().entries, expected);
    EXPECT_EQ(registry()->claim({}).value().entries, expected);
  }
}

TEST_F(FolderStore, AFileThatADeposedEarlierReleaseWritesIsCorrected) {
  elect_earlier_release();
  save({{"acls", "revoked"}, {"whitelist"}});
  folder_.write("acls.saved", "late");
  folder_.write("whitelist.saved", "late");
  EXPECT_EQ(registry()->claim({}).value().entries, (RegistryEntries{{"acls", "revoked"}}));
  EXPECT_EQ(file("acls") + " " + file("whitelist"), "revoked none");
}

TEST_F(FolderStore, ALeaderThatHangsBeforeItsLastStepChangesNoFile) {
  for (const EntryChange& late : Changes{{"acls", "late"}, {"acls"}}) {
    save({{"acls", "first"}});
    EntryFiles hung(folder_.path());
    ASSERT_TRUE(hung.prepare({&late, 1}));
    save({{"acls", "revoked"}});
    EXPECT_FALSE(hung.publish());
    EXPECT_EQ(file("acls"), "revoked");
  }
}

TEST_F(FolderStore, NoWriteIsConfirmedOnceASuccessorMayHaveTakenACopy) {
  FolderRegistry hung(
      {.folder = folder_.path(), .next_lock = folder_.path("next"), .log = {.exclusive = true}});
  const Epoch epoch = hung.claim({}).value().identity.epoch;
  ASSERT_TRUE(hung.put(Changes{{"acls", "first"}, {"other", "first"}}));
  folder_.write("next", "");
  FolderRegistry next({.folder = folder_.path(), .replaced = 1});
  EXPECT_EQ(next.claim({}).value().entries.size(), 2U);
  EXPECT_FALSE(hung.append(weight("late", 1), epoch));
  EXPECT_FALSE(hung.put(Changes{{"acls", "late"}}));
  EXPECT_EQ(file("acls"), "first");
}

TEST_F(FolderStore, TheFileOfARegistryThatWasNeverCompactedShrinks) {
  const std::string path = folder_.path("registry.db");
  ASSERT_TRUE(RecordLog::open(path).value()->append(
      std::vector(60, weight(std::string(100'000, 'r'), 1)[0])));
  const auto leader = registry();
  ASSERT_TRUE(leader->append(weight("a", 1), leader->claim({}).value().identity.epoch));
  EXPECT_LT(std::filesystem::file_size(path), 500'000U);
  EXPECT_EQ(weights_in(registry()->read()).size(), 2U);
}

}  // namespace
}  // namespace meseta
