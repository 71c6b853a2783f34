#include "backends/linux/services/master/namespace_access.hpp"

#include <gmock/gmock.h>

#include "tests/builders/acls.hpp"
#include "tests/services/service_builders.hpp"

namespace meseta {
namespace {

using testing::HasSubstr;

// alice owns `shop`, and only she may run tasks as root. ci and proxy may change it too.
struct AccessToANamespace : testing::Test {
  using Asked = services::Change::Kind;

  static services::ServiceSpec run_as(const std::string& name, const std::string& user) {
    services::ServiceSpec spec = services::spec_of(name, 1);
    spec.task.user = user;
    return spec;
  }
  [[nodiscard]] NamespaceAccess access(const std::string& caller) const {
    return {rules, {.space = "shop", .owner = owner, .user = user, .caller = caller}};
  }
  // The error, or nothing.
  [[nodiscard]] std::string check(const std::string& caller, const services::Change& change) const {
    const auto allowed = access(caller).check(change, state);
    return allowed ? "" : allowed.error().message;
  }
  [[nodiscard]] std::string up(const std::string& caller, const services::ServiceSpec& spec) const {
    return check(caller, {.stack = {.services = {spec}}});
  }
  [[nodiscard]] std::string ask(const std::string& caller, Asked kind,
                                const std::string& name) const {
    return check(caller, {.kind = kind, .subjects = {{.name = name}}});
  }

  Authorizer rules =
      authorizer(acls({{Action::ChangeNamespaces, some({"ci", "proxy"}), some({"shop"})},
                       {Action::ViewNamespaces, some({"ops"}), any()},
                       {Action::RegisterFrameworks, some({"ci"}), some({"builds"})},
                       {Action::RegisterFrameworks, none(), some({"builds"})},
                       {Action::RegisterFrameworks, some({"proxy"}), none()},
                       {Action::RunTasks, some({"alice"}), some({"root"})},
                       {Action::RunTasks, none(), some({"root", "daemon"})},
                       {Action::CreateVolumes, some({"bob"}), none()},
                       {Action::DestroyVolumes, some({"ci"}), none()}}));
  std::string owner = "alice";
  std::string user = "nobody";
  services::State state;
};

TEST_F(AccessToANamespace, OnlyTheOwnerAndThoseThatAnAclNamesSeeOrChangeIt) {
  for (const char* const caller : {"alice", "ci"}) {
    EXPECT_TRUE(access(caller).may_see() && access(caller).may_change()) << caller;
  }
  EXPECT_TRUE(access("ops").may_see());
  EXPECT_FALSE(access("ops").may_change());
  for (const char* const caller : {"bob", ""}) {
    EXPECT_FALSE(access(caller).may_see() || access(caller).may_change()) << caller;
  }
}

TEST_F(AccessToANamespace, OneWithoutAnOwnerIsOpenUnlessAnAclForbidsIt) {
  owner = "";
  EXPECT_TRUE(access("bob").may_change());
  rules = authorizer(acls({{Action::ChangeNamespaces, some({"bob"}), none()}}));
  EXPECT_FALSE(access("bob").may_change());
}

TEST_F(AccessToANamespace, AServiceCanDoOnlyWhatAFrameworkCould) {
  owner = "bob";
  const auto with = [&](const auto& edit) {
    services::ServiceSpec spec = services::spec_of("web", 1);
    edit(spec.task);
    return up("bob", spec);
  };
  EXPECT_EQ(with([](auto&) {}), "");
  EXPECT_THAT(with([](auto& task) { task.role = "builds"; }), HasSubstr("register_frameworks"));
  EXPECT_THAT(with([](auto& task) { task.user = "root"; }), HasSubstr("run_tasks"));
  EXPECT_THAT(with([](auto& task) { task.image = "web"; }), HasSubstr("set `user`"));
  EXPECT_THAT(with([](auto& task) { task.data = {"rows", 1}; }), HasSubstr("create_volumes"));
  EXPECT_THAT(with([](auto& task) { task.before.push_back({.user = "root"}); }),
              HasSubstr("run_tasks"));
}

TEST_F(AccessToANamespace, ASidecarNeedsTheRightsOfTheImageThatItInherits) {
  user = "daemon";
  services::ServiceSpec web = services::spec_of("web", 1);
  EXPECT_THAT(up("alice", web), HasSubstr("as 'daemon'"));
  web.task.image = "web";
  web.task.sidecars.push_back({.name = "side"});
  EXPECT_EQ(up("alice", web), "");
}

TEST_F(AccessToANamespace, AJobNeedsTheRightsOfThoseThatFollowIt) {
  const auto job = [](const char* name, const char* as, std::vector<std::string> after) {
    services::ServiceSpec spec = run_as(name, as);
    spec.terms.job = true;
    if (after.empty()) spec.terms.schedule = "0 0 29 2 *";
    spec.terms.depends_on = std::move(after);
    return spec;
  };
  services::bring_up(state, {job("first", "", {}), job("alone", "", {}),
                             job("second", "", {"first"}), job("third", "root", {"second"})});
  EXPECT_THAT(ask("ci", Asked::Restart, "first"), HasSubstr("third: the ACL run_tasks"));
  EXPECT_THAT(up("ci", job("first", "", {})), HasSubstr("third: the ACL run_tasks"));
  EXPECT_EQ(ask("ci", Asked::Restart, "alone"), "");
  EXPECT_EQ(ask("alice", Asked::Restart, "first"), "");
}

TEST_F(AccessToANamespace, ASecondAccountGainsNoRights) {
  services::ready_service(state, run_as("admin", "root"));
  services::ready_service(state, run_as("web", ""));
  const auto as_root = HasSubstr("the caller 'ci' run tasks as 'root'");
  EXPECT_EQ(up("ci", run_as("web", "")), "");
  EXPECT_THAT(up("ci", run_as("web", "root")), as_root);
  EXPECT_THAT(ask("ci", Asked::Scale, "admin"), as_root);
  EXPECT_THAT(check("ci", {.kind = Asked::Down}), as_root);
  EXPECT_THAT(ask("ci", Asked::ForgetData, "web"), HasSubstr("destroy_volumes"));
  EXPECT_THAT(ask("proxy", Asked::Down, "web"), HasSubstr("register_frameworks"));
  EXPECT_THAT(ask("ci", Asked::Down, "web.17"), HasSubstr("unknown instances"));
  EXPECT_EQ(ask("alice", Asked::Down, "web.17"), "");
}

TEST_F(AccessToANamespace, ASecondAccountLendsNoRights) {
  services::ServiceSpec web = services::spec_of("web", 1);
  web.task.role = "builds";
  EXPECT_THAT(up("ci", web), HasSubstr("owner 'alice' use the role"));
}

TEST_F(AccessToANamespace, ARollbackNeedsTheRightsOfTheEarlierVersion) {
  services::Service& web = services::ready_service(state, run_as("web", ""));
  web.previous = {.number = 7, .task = run_as("web", "root").task};
  for (const std::uint32_t version : {0, 7}) {
    const services::Change back{.kind = Asked::Rollback,
                                .subjects = {{.name = "web", .version = version}}};
    EXPECT_THAT(check("ci", back), HasSubstr("run tasks as 'root'")) << version;
    EXPECT_EQ(check("alice", back), "");
  }
}

TEST_F(AccessToANamespace, TheOwnerCanStopWhatItMayNotRunAnyMore) {
  services::ready_service(state, run_as("web", "daemon"));
  EXPECT_THAT(ask("alice", Asked::Scale, "web"), HasSubstr("run_tasks"));
  EXPECT_EQ(ask("alice", Asked::Down, "web"), "");
}

}  // namespace
}  // namespace meseta
