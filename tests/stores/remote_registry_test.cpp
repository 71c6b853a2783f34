// What only ZooKeeper and etcd have: election entries, parts, and commits whose outcome is unknown.
#include "tests/stores/store_fixture.hpp"

namespace meseta {
namespace {

using testing::HasSubstr;
using Outcome = Coordinator::Outcome;

// A real client whose commits pass through `on_commit`.
class TappedClient final : public Coordinator {
 public:
  explicit TappedClient(std::shared_ptr<Coordinator> client) : real(std::move(client)) {}

  Result<Head> head() override { return real->head(); }
  Result<std::vector<std::string>> part_names() override { return real->part_names(); }
  Result<std::optional<std::string>> read(std::span<const std::string> names) override {
    if (before_read) std::exchange(before_read, nullptr)();
    return real->read(names);
  }
  Outcome commit(const Change& change) override {
    return on_commit ? on_commit(change) : real->commit(change);
  }
  Result<Duration> join_election(const std::string& token, const std::string& info) override {
    return real->join_election(token, info);
  }
  Result<bool> renew(const std::string& report) override { return real->renew(report); }
  void leave_election() override { real->leave_election(); }
  Result<std::vector<ElectionEntry>> election_entries() override {
    return real->election_entries();
  }
  Result<std::vector<std::string>> master_infos() override { return real->master_infos(); }

  std::shared_ptr<Coordinator> real;
  std::function<Outcome(const Change&)> on_commit;
  std::function<void()> before_read;
};

class RemoteStore : public StoreFixture {
 protected:
  std::unique_ptr<RemoteRegistry> claimed(RemoteRegistry::Options options = {}) {
    auto leader = std::make_unique<RemoteRegistry>(tap_, std::move(options));
    EXPECT_TRUE(leader->claim({}));
    return leader;
  }
  Result<RegistryContent> stored() { return RemoteRegistry(tap_, {}).read(); }
  // The process ends after so many commits.
  void crash_after(int commits) {
    tap_->on_commit = [this, commits](const Coordinator::Change& change) mutable {
      return commits-- > 0 ? tap_->real->commit(change) : Outcome{Outcome::Kind::Refused};
    };
  }

  const std::shared_ptr<TappedClient> tap_ = std::make_shared<TappedClient>(client());
};

TEST_F(RemoteStore, ElectionEntriesHaveTheOrderOfTheirArrivalAndTheirReports) {
  const auto other = client();
  ASSERT_TRUE(tap_->join_election("z", "first"));
  ASSERT_TRUE(other->join_election("a", "second"));
  EXPECT_EQ(tap_->renew("well"), true);
  const auto election_entries = other->election_entries().value();
  ASSERT_EQ(election_entries.size(), 2U);
  EXPECT_EQ(
      election_entries[0].token + " " + election_entries[0].info + " " + election_entries[0].report,
      "z first well");
  tap_->leave_election();
  EXPECT_EQ(tap_->renew(""), false);
  ASSERT_TRUE(tap_->join_election("y", "third"));
  EXPECT_EQ(other->master_infos(), (std::vector<std::string>{"second", "third"}));
}

TEST_F(RemoteStore, AMasterWithoutItsElectionEntryNeitherWritesNorClaims) {
  ASSERT_TRUE(tap_->join_election("mine", {}));
  const auto leader = claimed({.election_entry = "mine"});
  tap_->leave_election();
  EXPECT_FALSE(leader->append(weight("a", 1), {}));
  EXPECT_FALSE(RemoteRegistry(tap_, {.election_entry = "mine"}).claim({}));
}

TEST_F(RemoteStore, ACommitIsAppliedOnceWhetherItsRequestOrItsAnswerIsLost) {
  for (const bool arrives : {true, false}) {
    tap_->on_commit = [&, lost = false](const Coordinator::Change& change) mutable {
      lost = !lost;
      const Outcome outcome = arrives || !lost ? tap_->real->commit(change) : Outcome{};
      return lost ? Outcome{} : outcome;
    };
    const auto leader = claimed();
    EXPECT_TRUE(leader->append(weight("a", 1), {}));
    EXPECT_TRUE(leader->append(weight("a", 2), {}));
  }
  EXPECT_EQ(stored().value().records.size(), 4U);
}

TEST_F(RemoteStore, ALostCommitIsNotConfirmedAfterTheClaimOfAnother) {
  const auto leader = claimed();
  tap_->on_commit = [&, first = true](const Coordinator::Change& change) mutable {
    if (!std::exchange(first, false)) return tap_->real->commit(change);
    EXPECT_TRUE(registry()->claim({}));
    return Outcome{};
  };
  EXPECT_FALSE(leader->append(weight("a", 1), {}));
  EXPECT_EQ(weights_in(stored()), Weights());
}

// Two commits for the write, two for the compaction, and one that removes the old parts.
TEST_F(RemoteStore, ACrashAtAnyCommitOfAWriteAndItsCompactionKeepsWhatWasConfirmed) {
  const std::string role(Coordinator::kPartBytesMax, 'r');
  for (int commits = 0; commits <= 5; ++commits) {
    ASSERT_TRUE(RemoteRegistry(tap_, {}).replace({.identity = {.id = {7}}}));
    const auto leader = claimed({.growth_bytes_min = 0});
    crash_after(commits);
    Weights confirmed{{"next", 1}};
    if (leader->append(weight(role, 1), {})) confirmed[role] = 1;
    EXPECT_EQ(confirmed.contains(role), commits >= 2);
    tap_->on_commit = nullptr;
    ASSERT_TRUE(claimed()->append(weight("next", 1), {}));
    EXPECT_TRUE(weights_in(stored()) == confirmed) << commits;
    EXPECT_LE(tap_->part_names().value().size(), 4U) << commits;
  }
}

TEST_F(RemoteStore, AReaderOutlastsCompactionsWhichKeepThePartsFew) {
  const auto leader = claimed({.growth_bytes_min = 20'000});
  ASSERT_TRUE(leader->put(std::vector<EntryChange>{{"kept", "1"}}));
  tap_->before_read = [&] {
    for (int i = 1; i <= 40; ++i) ASSERT_TRUE(leader->append(weight("a", i), {}));
  };
  const auto content = stored();
  ASSERT_EQ(weights_in(content), (Weights{{"a", 40}}));
  EXPECT_EQ(content->entries, (RegistryEntries{{"kept", "1"}}));
  EXPECT_LT(tap_->part_names().value().size(), 10U);
}

TEST_F(RemoteStore, AMissingPartAndAChangedOneAreNamed) {
  ASSERT_TRUE(claimed()->append(weight("a", 1), {}));
  const std::string name = tap_->part_names().value().at(0);
  ASSERT_EQ(tap_->commit({.head = *tap_->head(), .removed = {name}}).kind, Outcome::Kind::Done);
  EXPECT_THAT(weights_in(stored()).begin()->first, HasSubstr("is missing"));
  ASSERT_EQ(tap_->commit({.head = *tap_->head(), .created = {{name, "x"}}}).kind,
            Outcome::Kind::Done);
  EXPECT_THAT(weights_in(registry()->claim({})).begin()->first, HasSubstr("registry is damaged"));
}

TEST_F(RemoteStore, ARestoreThatWasInterruptedIsNoEmptyRegistry) {
  crash_after(1);
  EXPECT_FALSE(RemoteRegistry(tap_, {}).replace({.identity = {.id = {7}}}));
  EXPECT_FALSE(registry()->claim({}));
}

TEST_F(RemoteStore, AnEarlierEncodingStaysUntilItIsConverted) {
  ASSERT_TRUE(RemoteRegistry(tap_, {}).replace(
      {{.id = {7}}, kEncoding - 1, {WeightsUpdated{{{Text("a"), 1}}}}}));
  EXPECT_EQ(claimed()->encoding(), kEncoding - 1);
  EXPECT_EQ(claimed({.convert = true})->encoding(), kEncoding);
  EXPECT_EQ(stored().value().encoding, kEncoding);
  EXPECT_EQ(weights_in(stored()), (Weights{{"a", 1}}));
}

}  // namespace
}  // namespace meseta
