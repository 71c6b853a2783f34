#include "backends/linux/io/store/batching_store.hpp"

#include <gtest/gtest.h>

#include <atomic>

#include "tests/backends/linux/temp_folder.hpp"
#include "tests/backends/linux/waiting.hpp"
#include "tests/contracts/recorder.hpp"

namespace meseta {
namespace {

TEST(BatchingStore, RefusesRecordsOfARemovedNode) {
  const TempFolder folder;
  Reactor reactor;
  BatchingStore store(reactor);
  contracts::Recorder master;
  const NodeId node = reactor.loop().add(master);
  store.add_node(node, *RecordLog::open(folder.path("db")));
  store.remove_node(node);
  store.persist(node, 7, make_ref(Record(AgentIdentity{})));
  ASSERT_TRUE(eventually(reactor, [&] { return !master.heard.empty(); }));
  ASSERT_EQ(master.all<StoreFailed>().size(), 1U);
  EXPECT_EQ(master.all<StoreFailed>().front().event.as<StoreFailed>().ticket, 7U);
}

TEST(BatchingStore, DoesNotReportWhatAMasterHasWrittenAfterItsLease) {
  const TempFolder folder;
  Reactor reactor;
  BatchingStore store(reactor);
  contracts::Recorder master;
  const NodeId node = reactor.loop().add(master);
  bool holds = true;
  const std::shared_ptr<RecordLog> registry = *RecordLog::open(folder.path("db"));
  store.add_node(node, registry);
  store.set_leader(node, *registry->raise_epoch(), [&holds] { return holds; });
  for (const std::uint64_t ticket : {1U, 2U}) {
    store.persist(node, ticket, make_ref(Record(AgentIdentity{})));
    ASSERT_TRUE(eventually(reactor, [&] {
      return master.all<Stored>().size() + master.all<StoreFailed>().size() >= ticket;
    }));
    holds = false;
  }
  ASSERT_EQ(master.all<StoreFailed>().size(), 1U);
  EXPECT_EQ(master.all<StoreFailed>().front().event.as<StoreFailed>().ticket, 2U);
}

// FullDisk is a log that refuses each write and counts the attempts.
struct FullDisk final : RecordSink {
  Result<void> append(std::span<const std::string> /*records*/, Epoch /*epoch*/) override {
    ++attempts;
    return refuse("the disk is full");
  }
  [[nodiscard]] std::uint32_t encoding() const override { return kEncoding; }
  [[nodiscard]] const std::string& path() const override { return name; }

  std::atomic<int> attempts = 0;
  std::string name = "db";
};

TEST(BatchingStore, DoesNotRetryAnOldWriteInTheLogOfANodeThatHasJoinedAgain) {
  Reactor reactor;
  BatchingStore store(reactor);
  contracts::Recorder agent;
  const NodeId node = reactor.loop().add(agent);
  bool failed = false;
  store.on_failure([&](const std::string&, const std::string&) { failed = true; });
  store.add_node(node, std::make_shared<FullDisk>());
  store.retry_failed_writes(node);
  store.persist(node, 1, make_ref(Record(AgentIdentity{})));
  ASSERT_TRUE(eventually(reactor, [&] { return failed; }));

  const auto second = std::make_shared<FullDisk>();
  store.remove_node(node);
  store.add_node(node, second);

  EXPECT_FALSE(eventually(
      reactor, [&] { return second->attempts > 0; }, milliseconds(1200)));
}

}  // namespace
}  // namespace meseta
