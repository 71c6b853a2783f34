#include "backends/linux/io/store/record_log.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <sqlite3.h>

#include "backends/linux/io/os/read_file.hpp"
#include "tests/backends/linux/temp_folder.hpp"

namespace meseta {
namespace {

using testing::HasSubstr;

class RecordLogTest : public testing::Test {
 protected:
  std::string refusal() {
    const auto log = RecordLog::open(folder_.path("db"));
    return log ? "" : log.error().message;
  }
  void execute(const char* sql) {
    sqlite3* database = nullptr;
    ASSERT_EQ(sqlite3_open(folder_.path("db").c_str(), &database), SQLITE_OK);
    EXPECT_EQ(sqlite3_exec(database, sql, nullptr, nullptr, nullptr), SQLITE_OK);
    sqlite3_close(database);
  }

  TempFolder folder_;
};

TEST_F(RecordLogTest, OnlyTheOwnerCanReadTheFile) {
  namespace fs = std::filesystem;
  const auto log = RecordLog::open(folder_.path("db"));
  ASSERT_TRUE(log.has_value()) << log.error().message;
  for (const char* const file : {"db", "db-wal"}) {
    EXPECT_EQ(fs::status(folder_.path(file)).permissions(),
              fs::perms::owner_read | fs::perms::owner_write)
        << file;
  }
}

TEST_F(RecordLogTest, LinksMayLeadToItsFolderButNotToTheFile) {
  namespace fs = std::filesystem;
  fs::create_directory(folder_.path("real"));
  fs::create_directory_symlink("real", folder_.path("link"));
  EXPECT_TRUE(RecordLog::open(folder_.path("link/db")).has_value());
  EXPECT_TRUE(fs::exists(folder_.path("real/db")));
  fs::create_symlink("real/db", folder_.path("db"));
  EXPECT_NE(refusal(), "");
}

TEST_F(RecordLogTest, NamesTheLongestPath) {
  constexpr std::size_t kPathMax = 504;
  std::string folder = folder_.path("a");
  while (folder.size() + 100 < kPathMax) folder += "/" + std::string(49, 'a');
  std::filesystem::create_directories(folder);
  const std::string canonical = std::filesystem::canonical(folder).string();
  const std::string name(kPathMax - canonical.size() - 1, 'b');
  const auto longest = RecordLog::open(folder + "/" + name);
  EXPECT_TRUE(longest.has_value()) << longest.error().message;
  const auto longer = RecordLog::open(folder + "/b" + name);
  ASSERT_FALSE(longer.has_value());
  EXPECT_THAT(longer.error().message,
              testing::EndsWith("has 505 bytes; expected at most 504; use a shorter --work-dir"));
}

TEST_F(RecordLogTest, IsReplacedIfItIsDamagedUnlessThatIsAnError) {
  const std::string damaged(8192, 'x');
  folder_.write("db", damaged);
  EXPECT_THAT(refusal(), HasSubstr("not a database"));
  for (const bool replaced : {true, false}) {
    const auto log = RecordLog::open(folder_.path("db"), {.strict = false});
    ASSERT_TRUE(log.has_value()) << log.error().message;
    EXPECT_EQ((*log)->replaced(), replaced);
  }
  EXPECT_EQ(read_file(folder_.path("db.damaged")), damaged);
}

TEST_F(RecordLogTest, RefusesALaterVersion) {
  ASSERT_EQ(refusal(), "");
  execute("PRAGMA user_version=1000");
  EXPECT_THAT(refusal(),
              HasSubstr("written in format version 1000; this program reads versions up to "));
}

TEST_F(RecordLogTest, ConvertsAnEarlierVersion) {
  ASSERT_EQ(refusal(), "");
  // A TaskUpdated in an older format without details: the running task `a` with the message `m`.
  execute(
      "INSERT INTO record(bytes) VALUES(x'0f87808080108c808080100161010205010102ff01016d');"
      "PRAGMA user_version=1");
  for (int i = 0; i < 2; ++i) {
    const auto records = *(*RecordLog::open(folder_.path("db")))->read();
    ASSERT_EQ(records.size(), 1U);
    const StatusUpdate& status = std::get<TaskUpdated>(records.front()).status;
    EXPECT_EQ(status.task, Text("a"));
    EXPECT_EQ(status.state, TaskState::Running);
    EXPECT_EQ(status.message, Text("m"));
    EXPECT_FALSE(status.details);
  }
}

TEST_F(RecordLogTest, DoesNotChangeOtherFiles) {
  folder_.write("db", std::string(4096, 'x'));
  EXPECT_THAT(refusal(), HasSubstr("not a database"));
  std::filesystem::remove(folder_.path("db"));
  execute("PRAGMA application_id=7; CREATE TABLE theirs(a)");
  EXPECT_THAT(refusal(), HasSubstr("another program"));
  execute("INSERT INTO theirs VALUES(1)");
}

TEST_F(RecordLogTest, NamesADamagedRecord) {
  {
    const auto log = *RecordLog::open(folder_.path("db"));
    const std::string record = RecordLog::encoded(AgentIdentity{{1, 2}});
    ASSERT_TRUE(log->append(std::vector{record, record}).has_value());
    ASSERT_EQ(log->read()->size(), 2U);
  }
  execute("UPDATE record SET bytes = x'ff' WHERE number = 2");
  EXPECT_EQ((*RecordLog::open(folder_.path("db")))->read().error().message, "record 2 is damaged");
  EXPECT_EQ((*RecordLog::open(folder_.path("db"), {.strict = false}))->read()->size(), 1U);
}

TEST_F(RecordLogTest, StoredRecordsKeepTheirMeaning) {
  ASSERT_EQ(refusal(), "");
  execute("INSERT INTO record(bytes) VALUES(x'0582808080100700')");
  const auto records = *(*RecordLog::open(folder_.path("db")))->read();
  ASSERT_EQ(records.size(), 1U);
  const auto* const identity = std::get_if<AgentIdentity>(&records.front());
  ASSERT_NE(identity, nullptr);
  EXPECT_EQ(identity->agent, (AgentId{1, 2}));
  EXPECT_EQ(identity->agent.cluster, ClusterId{7});
}

TEST_F(RecordLogTest, KeepsAnEarlierVersionUntilItIsConverted) {
  ASSERT_EQ(refusal(), "");
  execute("INSERT INTO record(bytes) VALUES(x'058280808010'); PRAGMA user_version=7");
  {
    const auto log = *RecordLog::open(folder_.path("db"), {.convert = false});
    EXPECT_EQ(log->encoding(), 7U);
    const Record record = AgentIdentity{{3, 4, ClusterId{5}}, ClusterId{5}};
    ASSERT_TRUE(log->append(std::vector{RecordLog::encoded(record, log->encoding())}));
    EXPECT_EQ(log->read()->size(), 2U);
  }
  const auto log = *RecordLog::open(folder_.path("db"));
  EXPECT_EQ(log->encoding(), kEncoding);
  const auto records = *log->read();
  ASSERT_EQ(records.size(), 2U);
  EXPECT_EQ(std::get<AgentIdentity>(records[0]).agent, (AgentId{1, 2}));
  EXPECT_EQ(std::get<AgentIdentity>(records[1]).agent, (AgentId{3, 4}));
  EXPECT_FALSE(std::get<AgentIdentity>(records[1]).cluster.valid());
}

TEST_F(RecordLogTest, RefusesWritesOfAnEarlierLeader) {
  const auto old = *RecordLog::open(folder_.path("db"));
  const auto young = *RecordLog::open(folder_.path("db"));
  const std::vector records{RecordLog::encoded(AgentIdentity{{1, 2}})};
  const Epoch first = *old->raise_epoch();
  EXPECT_TRUE(old->append(records, first).has_value());
  const Epoch second = *young->raise_epoch();
  EXPECT_LT(first, second);
  EXPECT_FALSE(old->append(records, first).has_value());
  EXPECT_TRUE(young->append(records, second).has_value());
  EXPECT_EQ(old->read()->size(), 2U);
}

TEST_F(RecordLogTest, ExclusiveUseNeedsNoSharedMemory) {
  const auto log = *RecordLog::open(folder_.path("db"), {.exclusive = true});
  ASSERT_TRUE(log->append(std::vector{RecordLog::encoded(AgentIdentity{{1, 2}})}).has_value());
  EXPECT_FALSE(std::filesystem::exists(folder_.path("db-shm")));
  EXPECT_THAT(refusal(), HasSubstr("locked"));
}

}  // namespace
}  // namespace meseta
