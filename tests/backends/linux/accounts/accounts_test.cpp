#include "backends/linux/accounts/accounts.hpp"

#include <gmock/gmock.h>
#include <rapidcheck/gtest.h>

#include "backends/linux/accounts/account_entries.hpp"
#include "backends/linux/accounts/account_policy.hpp"
#include "backends/linux/accounts/notice.hpp"

namespace meseta::accounts {
namespace {

using testing::HasSubstr;

constexpr std::int64_t kTokenEnd = 1'000;

std::string secret_numbered(int number) { return std::string(32, 's') + std::to_string(number); }

Rights deployer_of(const std::string& space) { return {.role = Role::Team, .namespaces = {space}}; }

template <class T>
std::string why_not(const ErrorOr<T>& result) {
  return result ? "" : result.error().message;
}

class AccountsTest : public testing::Test {
 protected:
  void invite(const std::string& token, const std::string& account, std::uint32_t uses = 1,
              Role role = Role::Agent) {
    ASSERT_TRUE(all_.invite({hash_of(token), role, account, kTokenEnd, uses}, 0));
  }
  ErrorOr<std::string> log_in(const std::string& token, int secret, std::int64_t now = 0) {
    return all_.log_in({token, secret_numbered(secret), "", now});
  }
  ErrorOr<std::string> join(const std::string& name, int secret, std::uint16_t port) {
    return all_.join({"agents", secret_numbered(secret), "", 0}, name, {"10.0.0.1", port});
  }
  [[nodiscard]] bool may(std::string_view who, std::string_view action,
                         std::string_view object) const {
    return permits(all_, {who, action, object});
  }

  void SetUp() override { ASSERT_TRUE(all_.set("ci", deployer_of("shop"))); }

  Accounts all_;
};

TEST_F(AccountsTest, ATokenWorksOnceButItsHolderCanRepeatTheRequest) {
  invite("t", "ci");
  EXPECT_EQ(log_in("t", 1).value_or(""), "ci");
  EXPECT_EQ(log_in("t", 1, kTokenEnd).value_or(""), "ci");
  EXPECT_THAT(why_not(log_in("t", 2)), HasSubstr("has already been used"));
  EXPECT_NE(all_.login_of("ci", secret_numbered(1)), nullptr);
  EXPECT_EQ(all_.login_of("ci", secret_numbered(2)), nullptr);
  EXPECT_EQ(all_.find("ci")->logins.size(), 1U);
}

TEST_F(AccountsTest, ATokenExpires) {
  invite("t", "ci");
  EXPECT_THAT(why_not(log_in("t", 1, kTokenEnd)), HasSubstr("expired at 1970-01-01T00:16:40Z"));
  EXPECT_TRUE(log_in("t", 1, kTokenEnd - 1));
}

TEST_F(AccountsTest, ATokenIsOnlyForItsKind) {
  invite("agents", "ci");
  EXPECT_THAT(why_not(join("a", 1, 5050)), HasSubstr("is of the wrong kind"));
  invite("machine", "");
  EXPECT_THAT(why_not(log_in("machine", 1)), HasSubstr("is of the wrong kind"));
}

TEST_F(AccountsTest, RevokingATokenEndsItsLoginsAndNoOthers) {
  invite("leaked", "ci", 2);
  invite("other", "ci");
  ASSERT_TRUE(log_in("leaked", 1) && log_in("other", 2));
  ASSERT_TRUE(all_.revoke(id_of(hash_of("leaked"))));
  EXPECT_EQ(all_.login_of("ci", secret_numbered(1)), nullptr);
  EXPECT_NE(all_.login_of("ci", secret_numbered(2)), nullptr);
  EXPECT_FALSE(log_in("leaked", 3));
  EXPECT_THAT(notice_of(all_).revoked,
              testing::ElementsAre("ci:" + id_of(hash_of(secret_numbered(1)))));
}

TEST_F(AccountsTest, ANewAccountOfTheSameNameHasNoSecretOfTheOldOne) {
  invite("t", "ci", 2);
  ASSERT_TRUE(log_in("t", 1) && all_.remove("ci") && all_.set("ci", {.role = Role::Admin}));
  EXPECT_EQ(all_.login_of("ci", secret_numbered(1)), nullptr);
  EXPECT_FALSE(log_in("t", 2));
}

TEST_F(AccountsTest, JobsThatNeverLogOutReplaceTheOldestLoginOfTheirToken) {
  invite("laptop", "ci");
  invite("jobs", "ci", 1'000);
  ASSERT_TRUE(log_in("laptop", 0));
  for (int job = 1; job <= static_cast<int>(Accounts::kLoginsMax); ++job)
    ASSERT_TRUE(log_in("jobs", job));
  EXPECT_NE(all_.login_of("ci", secret_numbered(0)), nullptr);
  EXPECT_EQ(all_.login_of("ci", secret_numbered(1)), nullptr);
  EXPECT_EQ(all_.find("ci")->logins.size(), Accounts::kLoginsMax);
}

TEST_F(AccountsTest, AnAccountKeepsItsRole) {
  ASSERT_TRUE(all_.set("prometheus", {.role = Role::Metrics}));
  EXPECT_THAT(why_not(all_.set("prometheus", {.role = Role::Admin})),
              HasSubstr("exists as metrics"));
}

TEST_F(AccountsTest, NoNameCanPassForANamespaceOrAMachine) {
  for (const char* const name :
       {"namespace/shop", "machine/a", "cluster/authority", "a:b", "", "-a"})
    EXPECT_FALSE(all_.set(name, {.role = Role::Viewer})) << name;
  EXPECT_FALSE(all_.set("a", {.role = Role::Master}));
}

TEST_F(AccountsTest, TwoTeamsCannotShareAUserAndNoneGetsRoot) {
  const auto with_user = [](const char* space, const char* user) {
    return Rights{.role = Role::Team, .namespaces = {space}, .users = {user}};
  };
  ASSERT_TRUE(all_.set("ci", with_user("shop", "www-data")));
  EXPECT_TRUE(all_.set("ann", with_user("shop", "www-data")));
  EXPECT_THAT(why_not(all_.set("bob", with_user("blog", "www-data"))), HasSubstr("has the user"));
  EXPECT_THAT(why_not(all_.set("bob", with_user("blog", "root"))), HasSubstr("--privileged"));
}

TEST_F(AccountsTest, AMachineHasItsNameItsPortsAndItsAgentAlone) {
  invite("agents", "", 9);
  ASSERT_TRUE(join("a", 1, 5050));
  EXPECT_TRUE(join("a", 1, 5050));
  EXPECT_THAT(why_not(join("a", 2, 6050)), HasSubstr("a machine named a"));
  EXPECT_THAT(why_not(join("b", 2, 5053)), HasSubstr("choose another --port"));
  ASSERT_TRUE(join("b", 2, 5054));
  all_.set_agent("machine/a", "S0");
  EXPECT_TRUE(all_.check_agent("machine/a", "S0"));
  EXPECT_FALSE(all_.check_agent("machine/b", "S0"));
  EXPECT_TRUE(all_.check_agent("machine/b", ""));
}

TEST_F(AccountsTest, ADeployerHasOnlyItsNamespaceAndTheRolesOfThatName) {
  EXPECT_TRUE(may("ci", "change_namespaces", "shop"));
  EXPECT_FALSE(may("ci", "view_namespaces", "shop2"));
  for (const char* const role : {"shop", "shop/web", "*"})
    EXPECT_TRUE(may("ci", "create_volumes", role));
  EXPECT_FALSE(may("ci", "register_frameworks", "shop2"));
  EXPECT_TRUE(may("ci", "teardown_frameworks", "namespace/shop"));
  EXPECT_FALSE(may("ci", "destroy_volumes", "namespace/blog"));
  EXPECT_FALSE(may("namespace/shop", "destroy_volumes", "namespace/blog"));
}

TEST_F(AccountsTest, NothingIsAllowedWithoutAnAccountAndOnlyAnAdminOperates) {
  ASSERT_TRUE(all_.set("admin", {.role = Role::Admin}) && all_.set("eye", {.role = Role::Viewer}));
  for (std::size_t number = 0; number < kActions; ++number) {
    const auto action = static_cast<Action>(number);
    const std::string_view name = name_of(action);
    EXPECT_TRUE(may("admin", name, "shop")) << name;
    EXPECT_FALSE(may("stranger", name, "shop")) << name;
    // Only a namespace from before the accounts has no principal.
    EXPECT_EQ(permits(all_, {.action = name, .object = "x"}), may("namespace/shop", name, "x"))
        << name;
    const bool reads = name.starts_with("view_") || name.starts_with("get_");
    EXPECT_TRUE(reads || !may("eye", name, "shop")) << name;
    EXPECT_TRUE(reads || object_kind(action) != ObjectKind::Whole || !may("ci", name, "")) << name;
  }
}

TEST_F(AccountsTest, AgentsLearnOnlyTheHashesOfTheRoleMetrics) {
  ASSERT_TRUE(all_.set("prometheus", {.role = Role::Metrics}));
  invite("t", "ci");
  invite("m", "prometheus");
  ASSERT_TRUE(log_in("t", 1) && log_in("m", 2));
  const std::string notice = to_text(notice_of(all_));
  EXPECT_THAT(notice, HasSubstr(hash_of(secret_numbered(2))));
  EXPECT_THAT(notice, testing::Not(HasSubstr(hash_of(secret_numbered(1)))));
}

TEST(AccountEntries, ThoseOfALaterReleaseAreRefused) {
  EXPECT_FALSE(accounts_in({{"accounts", R"({"format": 2})"}}));
  EXPECT_FALSE(accounts_in({{"accounts/ci", "{"}}));
  EXPECT_FALSE(accounts_in({{"accounts/ci", R"({"role": "agent"})"}}));
}

RC_GTEST_PROP(AccountEntries, TheStoredChangesAddUpToTheAccounts, ()) {
  Accounts now;
  RegistryEntries registry;
  for (int step = 0; step < 30; ++step) {
    const Accounts before = now;
    const int one = *rc::gen::resize(100, rc::gen::inRange(0, 3));
    const std::string name = "n" + std::to_string(one);
    const Accounts::Redemption asked{name, secret_numbered(step), "a \"laptop\"", step};
    const auto port = static_cast<std::uint16_t>(5'000 + 10 * one);
    const std::function<ErrorOr<void>()> edits[]{
        [&] { return now.set(name, deployer_of("s" + std::to_string(step))); },
        [&] { return now.remove(name); },
        [&] { return now.remove(machine_principal(name)); },
        [&] { return now.revoke(id_of(hash_of(name))); },
        [&] { return now.invite({hash_of(name), Role::Agent, name, kTokenEnd, 2}, step); },
        [&] { return now.invite({hash_of(name), Role::Master, "", kTokenEnd, 1}, step); },
        [&] { return now.log_in(asked).transform([](auto&&) {}); },
        [&] { return now.join(asked, name, {"10.0.0.1", port}).transform([](auto&&) {}); }};
    const bool done =
        edits[*rc::gen::resize(100, rc::gen::inRange<std::size_t>(0, std::size(edits)))]()
            .has_value();
    const std::vector<EntryChange> changes = entry_changes(before, now);
    RC_ASSERT(done || changes.empty());
    for (const EntryChange& change : changes) {
      registry.erase(change.name);
      if (change.value) registry[change.name] = *change.value;
    }
    RC_ASSERT(accounts_copy(*accounts_in(registry)) == accounts_copy(now));
  }
  RC_ASSERT(entry_changes(*read_accounts_copy(accounts_copy(now)), now).empty());
}

}  // namespace
}  // namespace meseta::accounts
