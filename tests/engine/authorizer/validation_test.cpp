#include "engine/authorizer/validation.hpp"

#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "tests/builders/acls.hpp"
#include "tests/builders/resources.hpp"

namespace meseta {
namespace {

std::string why_refused(const Acls& acls) { return refusal(validate_acls(acls)); }

std::string refusal_of_users(const Entity& users) {
  return why_refused(acls({{Action::RunTasks, any(), users}}));
}

Entity of_size(std::size_t count) {
  return {Entity::Type::Some, std::vector<Text>(count, Text("root"))};
}

TEST(AclValidation, ValuesBelongToSomeAndToNothingElse) {
  EXPECT_EQ(refusal_of_users(some({"root"})), "");
  EXPECT_EQ(refusal_of_users(any()), "");
  EXPECT_EQ(refusal_of_users(none()), "");
  EXPECT_EQ(refusal_of_users(some({})),
            "acls.run_tasks[0].users.values: empty; expected at least one, or type ANY or NONE");
  for (const auto type : {Entity::Type::Any, Entity::Type::None}) {
    EXPECT_EQ(refusal_of_users({type, {Text("root")}}),
              "acls.run_tasks[0].users.values: not allowed with type ANY or NONE; expected type "
              "SOME or no values");
  }
  EXPECT_EQ(refusal_of_users({static_cast<Entity::Type>(3), {}}),
            "acls.run_tasks[0].users.type: unknown; expected SOME, ANY or NONE");
}

TEST(AclValidation, PrincipalsAreLookedAtAsObjectsAre) {
  EXPECT_EQ(why_refused(acls({{Action::ViewRoles, some({"eng//web"}), any()}})), "");
  EXPECT_EQ(why_refused(acls({{Action::ViewRoles, some({"foo", ""}), any()}})),
            "acls.view_roles[0].principals.values[1]: empty; expected a name");
}

TEST(AclValidation, TheIndexIsThatAmongTheAclsOfTheAction) {
  EXPECT_EQ(why_refused(acls({{Action::RunTasks, any(), any()},
                              {Action::ViewRoles, any(), any()},
                              {Action::RunTasks, any(), some({""})}})),
            "acls.run_tasks[1].users.values[0]: empty; expected a name");
  EXPECT_EQ(why_refused(acls({{static_cast<Action>(kActions), any(), any()}})),
            "acls: unknown action; expected an action such as run_tasks");
}

// The actions with the same validation in Mesos.
TEST(AclValidation, SomeObjectsAreAllOrNothing) {
  const std::vector<Action> whole = {
      Action::AccessMesosLogs,
      Action::ViewFlags,
      Action::SetLogLevel,
      Action::RegisterAgents,
      Action::UpdateMaintenanceSchedules,
      Action::GetMaintenanceSchedules,
      Action::StartMaintenances,
      Action::StopMaintenances,
      Action::GetMaintenanceStatuses,
      Action::DrainAgents,
      Action::DeactivateAgents,
      Action::ReactivateAgents,
      Action::MarkAgentsGone,
      Action::LaunchStandaloneContainers,
      Action::KillStandaloneContainers,
      Action::WaitStandaloneContainers,
      Action::RemoveStandaloneContainers,
      Action::ViewStandaloneContainers,
      Action::MarkResourceProvidersGone,
      Action::ViewResourceProviders,
      Action::ModifyResourceProviderConfigs,
      Action::PruneImages,
  };
  for (const Action action : whole) {
    EXPECT_EQ(why_refused(acls({{action, some({"foo"}), any()}, {action, any(), none()}})), "");
    EXPECT_EQ(why_refused(acls({{action, any(), some({"a"})}})),
              "acls." + std::string(name_of(action)) + "[0]." + std::string(object_field(action)) +
                  ": this action takes no values; expected type ANY or NONE");
  }
  std::size_t count = 0;
  for (std::size_t i = 0; i < kActions; ++i) {
    if (object_kind(static_cast<Action>(i)) == ObjectKind::Whole) ++count;
  }
  EXPECT_EQ(count, whole.size());
}

TEST(AclValidation, PathsAreThoseOfEndpoints) {
  for (const char* const path : {"/logging/toggle", "/metrics/snapshot", "/monitor/statistics",
                                 "/containers", "/containerizer/debug", "/files/debug"}) {
    EXPECT_EQ(why_refused(acls({{Action::GetEndpoints, any(), some({path})}})), "");
  }
  EXPECT_EQ(why_refused(acls({{Action::GetEndpoints, any(), some({"/containers", "/flags"})}})),
            "acls.get_endpoints[0].paths.values[1]: '/flags' is not an endpoint that ACLs can "
            "name; expected one of /logging/toggle, /metrics/snapshot, /monitor/statistics, "
            "/containers, /containerizer/debug, /files/debug, /volumes");
}

TEST(AclValidation, RolesAreValidWithAndWithoutAPattern) {
  const auto of_role = [](const char* role) {
    return why_refused(acls({{Action::RegisterFrameworks, any(), some({role})}}));
  };
  EXPECT_EQ(of_role("*"), "");
  EXPECT_EQ(of_role("eng/web"), "");
  EXPECT_EQ(of_role("eng/web/%"), "");
  EXPECT_EQ(of_role("eng//web"),
            "acls.register_frameworks[0].roles.values[0]: role 'eng//web' has an empty component; "
            "expected names joined by single '/'");
  EXPECT_EQ(of_role("/%"),
            "acls.register_frameworks[0].roles.values[0]: role is empty; expected a name such as "
            "eng/web");
}

TEST(AclBounds, ValueBytes) {
  EXPECT_EQ(refusal_of_users(some({std::string(1024, 'a')})), "");
  EXPECT_EQ(refusal_of_users(some({std::string(1025, 'a')})),
            "acls.run_tasks[0].users.values[0]: too long (1025 bytes); expected at most 1024");
}

TEST(AclBounds, ValuesOfAnEntity) {
  EXPECT_EQ(refusal_of_users(of_size(4096)), "");
  EXPECT_EQ(refusal_of_users(of_size(4097)),
            "acls.run_tasks[0].users.values: too many values (4097); expected at most 4096");
}

TEST(AclBounds, ValuesInAll) {
  Acls most = acls(std::vector<Acl>(8, {Action::RunTasks, of_size(4096), of_size(4096)}));
  EXPECT_EQ(why_refused(most), "");
  most.list.push_back({Action::ViewRoles, any(), some({"eng"})});
  EXPECT_EQ(why_refused(most), "acls: too many values in total; expected at most 65536");
}

TEST(AclBounds, Acls) {
  Acls most = acls(std::vector<Acl>(16'384, {Action::RunTasks, any(), any()}));
  EXPECT_EQ(why_refused(most), "");
  most.list.push_back({Action::ViewRoles, any(), any()});
  EXPECT_EQ(why_refused(most), "acls: too many ACLs (16385); expected at most 16384");
}

}  // namespace
}  // namespace meseta
