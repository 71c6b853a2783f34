#include "backends/linux/io/store/registry_file.hpp"

#include <gtest/gtest.h>

#include "backends/linux/io/store/record_log.hpp"
#include "tests/backends/linux/temp_folder.hpp"

namespace meseta {
namespace {

const std::vector<std::string> kRecord{RecordLog::encoded(WeightsUpdated{})};

TEST(RegistryFile, HasNoNumberAsLongAsNoLeaderWasReplaced) {
  const TempFolder folder;
  EXPECT_EQ(*registry_file(folder.path(), 0), folder.path("registry.db"));
}

TEST(RegistryFile, IsCopiedFromALeaderThatStillHoldsIt) {
  const TempFolder folder;
  const auto hangs = *RecordLog::open(*registry_file(folder.path(), 0), {.exclusive = true});
  const Epoch first = *hangs->raise_epoch();
  ASSERT_TRUE(hangs->append(kRecord, first));

  const std::string copy = *registry_file(folder.path(), 1);
  const auto next = *RecordLog::open(copy, {.exclusive = true});
  EXPECT_EQ(next->read()->size(), 1U);
  EXPECT_GT(*next->raise_epoch(), first);

  ASSERT_TRUE(hangs->append(kRecord, first));
  EXPECT_EQ(next->read()->size(), 1U) << "what is written later does not count";
  EXPECT_EQ(*registry_file(folder.path(), 1), copy) << "it is copied once";
}

TEST(RegistryFile, IsCopiedFromTheLatest) {
  const TempFolder folder;
  for (const std::uint32_t replaced : {0U, 2U}) {
    const auto registry = *RecordLog::open(*registry_file(folder.path(), replaced));
    ASSERT_TRUE(registry->append(kRecord));
  }
  EXPECT_EQ((*RecordLog::open(*registry_file(folder.path(), 5)))->read()->size(), 2U);
}

}  // namespace
}  // namespace meseta
