#include "engine/authorizer/action.hpp"

#include <gtest/gtest.h>

#include <set>
#include <string>
#include <string_view>

namespace meseta {
namespace {

TEST(AuthorizerAction, EachHasANameOfItsOwnThatFindsItAgain) {
  std::set<std::string_view> names;
  for (std::size_t i = 0; i < kActions; ++i) {
    const auto action = static_cast<Action>(i);
    EXPECT_TRUE(names.insert(name_of(action)).second) << name_of(action);
    EXPECT_EQ(action_named(name_of(action)), action) << name_of(action);
  }
  EXPECT_EQ(action_named("run_task"), std::nullopt);
  EXPECT_EQ(action_named("permissive"), std::nullopt);
  EXPECT_EQ(action_named(""), std::nullopt);
}

// The lists in acls.proto of Mesos 1.11 by field number, each with the field of its objects.
TEST(AuthorizerAction, AreThoseOfMesos) {
  const std::set<std::string> of_mesos = {
      "register_frameworks roles",
      "run_tasks users",
      "reserve_resources roles",
      "unreserve_resources reserver_principals",
      "create_volumes roles",
      "destroy_volumes creator_principals",
      "teardown_frameworks framework_principals",
      "update_weights roles",
      "get_endpoints paths",
      "get_quotas roles",
      "update_quotas roles",
      "view_frameworks users",
      "view_tasks users",
      "view_executors users",
      "access_sandboxes users",
      "access_mesos_logs logs",
      "view_roles roles",
      "view_flags flags",
      "launch_nested_containers_as_user users",
      "launch_nested_containers_under_parent_with_user users",
      "kill_nested_containers users",
      "wait_nested_containers users",
      "launch_nested_container_sessions_as_user users",
      "launch_nested_container_sessions_under_parent_with_user users",
      "attach_containers_input users",
      "attach_containers_output users",
      "view_containers users",
      "set_log_level level",
      "remove_nested_containers users",
      "register_agents agents",
      "update_maintenance_schedules machines",
      "get_maintenance_schedules machines",
      "start_maintenances machines",
      "stop_maintenances machines",
      "get_maintenance_statuses machines",
      "mark_agents_gone agents",
      "launch_standalone_containers users",
      "kill_standalone_containers users",
      "wait_standalone_containers users",
      "remove_standalone_containers users",
      "modify_resource_provider_configs resource_providers",
      "view_standalone_containers users",
      "prune_images images",
      "resize_volumes roles",
      "create_block_disks roles",
      "destroy_block_disks roles",
      "create_mount_disks roles",
      "destroy_mount_disks roles",
      "view_resource_providers resource_providers",
      "mark_resource_providers_gone resource_providers",
      "destroy_raw_disks roles",
      "drain_agents agents",
      "deactivate_agents agents",
      "reactivate_agents agents",
  };
  std::set<std::string> ours;
  for (std::size_t i = 0; i < kActions; ++i) {
    const auto action = static_cast<Action>(i);
    ours.insert(std::string(name_of(action)) + " " + std::string(object_field(action)));
  }
  EXPECT_EQ(ours.erase("view_namespaces namespaces"), 1U);
  EXPECT_EQ(ours.erase("change_namespaces namespaces"), 1U);
  EXPECT_EQ(ours, of_mesos);
}

TEST(AuthorizerAction, TheThreeOldOnesAreFoundByTheirOldNames) {
  EXPECT_EQ(action_named("register_frameworks"), Action::RegisterFrameworks);
  EXPECT_EQ(action_named("run_tasks"), Action::RunTasks);
  EXPECT_EQ(action_named("shutdown_frameworks"), Action::TeardownFrameworks);
  EXPECT_EQ(name_of(Action::TeardownFrameworks), "teardown_frameworks");
}

TEST(AuthorizerAction, TheFieldOfRolesIsOfRoles) {
  for (std::size_t i = 0; i < kActions; ++i) {
    const auto action = static_cast<Action>(i);
    EXPECT_EQ(object_kind(action) == ObjectKind::Role, object_field(action) == "roles")
        << name_of(action);
  }
}

}  // namespace
}  // namespace meseta
