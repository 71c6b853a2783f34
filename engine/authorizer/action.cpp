#include "engine/authorizer/action.hpp"

#include <algorithm>
#include <array>
#include <iterator>

#include "engine/base/check.hpp"

namespace meseta {

namespace {

struct Row {
  Action action;
  std::string_view name;
  std::string_view object_field;
  ObjectKind kind;
};

constexpr auto kRole = ObjectKind::Role;
constexpr auto kUser = ObjectKind::User;
constexpr auto kPrincipal = ObjectKind::Principal;
constexpr auto kWhole = ObjectKind::Whole;

// The rows must be in the order of the enum Action, which is used as the index.
constexpr std::array<Row, kActions> kRows = {{
    {Action::RegisterFrameworks, "register_frameworks", "roles", kRole},
    {Action::RunTasks, "run_tasks", "users", kUser},
    {Action::TeardownFrameworks, "teardown_frameworks", "framework_principals", kPrincipal},

    {Action::ReserveResources, "reserve_resources", "roles", kRole},
    {Action::UnreserveResources, "unreserve_resources", "reserver_principals", kPrincipal},
    {Action::CreateVolumes, "create_volumes", "roles", kRole},
    {Action::DestroyVolumes, "destroy_volumes", "creator_principals", kPrincipal},
    {Action::ResizeVolumes, "resize_volumes", "roles", kRole},
    {Action::CreateBlockDisks, "create_block_disks", "roles", kRole},
    {Action::DestroyBlockDisks, "destroy_block_disks", "roles", kRole},
    {Action::CreateMountDisks, "create_mount_disks", "roles", kRole},
    {Action::DestroyMountDisks, "destroy_mount_disks", "roles", kRole},
    {Action::DestroyRawDisks, "destroy_raw_disks", "roles", kRole},

    {Action::GetQuotas, "get_quotas", "roles", kRole},
    {Action::UpdateQuotas, "update_quotas", "roles", kRole},
    {Action::UpdateWeights, "update_weights", "roles", kRole},

    {Action::ViewRoles, "view_roles", "roles", kRole},
    {Action::ViewFrameworks, "view_frameworks", "users", kUser},
    {Action::ViewTasks, "view_tasks", "users", kUser},
    {Action::ViewExecutors, "view_executors", "users", kUser},
    {Action::ViewContainers, "view_containers", "users", kUser},
    {Action::ViewFlags, "view_flags", "flags", kWhole},
    {Action::GetEndpoints, "get_endpoints", "paths", ObjectKind::Path},
    {Action::AccessSandboxes, "access_sandboxes", "users", kUser},
    {Action::AccessMesosLogs, "access_mesos_logs", "logs", kWhole},
    {Action::SetLogLevel, "set_log_level", "level", kWhole},

    {Action::RegisterAgents, "register_agents", "agents", kWhole},
    {Action::DrainAgents, "drain_agents", "agents", kWhole},
    {Action::DeactivateAgents, "deactivate_agents", "agents", kWhole},
    {Action::ReactivateAgents, "reactivate_agents", "agents", kWhole},
    {Action::MarkAgentsGone, "mark_agents_gone", "agents", kWhole},
    {Action::UpdateMaintenanceSchedules, "update_maintenance_schedules", "machines", kWhole},
    {Action::GetMaintenanceSchedules, "get_maintenance_schedules", "machines", kWhole},
    {Action::StartMaintenances, "start_maintenances", "machines", kWhole},
    {Action::StopMaintenances, "stop_maintenances", "machines", kWhole},
    {Action::GetMaintenanceStatuses, "get_maintenance_statuses", "machines", kWhole},

    {Action::LaunchNestedContainersAsUser, "launch_nested_containers_as_user", "users", kUser},
    {Action::LaunchNestedContainersUnderParentWithUser,
     "launch_nested_containers_under_parent_with_user", "users", kUser},
    {Action::LaunchNestedContainerSessionsAsUser, "launch_nested_container_sessions_as_user",
     "users", kUser},
    {Action::LaunchNestedContainerSessionsUnderParentWithUser,
     "launch_nested_container_sessions_under_parent_with_user", "users", kUser},
    {Action::AttachContainersInput, "attach_containers_input", "users", kUser},
    {Action::AttachContainersOutput, "attach_containers_output", "users", kUser},
    {Action::KillNestedContainers, "kill_nested_containers", "users", kUser},
    {Action::WaitNestedContainers, "wait_nested_containers", "users", kUser},
    {Action::RemoveNestedContainers, "remove_nested_containers", "users", kUser},

    {Action::LaunchStandaloneContainers, "launch_standalone_containers", "users", kWhole},
    {Action::KillStandaloneContainers, "kill_standalone_containers", "users", kWhole},
    {Action::WaitStandaloneContainers, "wait_standalone_containers", "users", kWhole},
    {Action::RemoveStandaloneContainers, "remove_standalone_containers", "users", kWhole},
    {Action::ViewStandaloneContainers, "view_standalone_containers", "users", kWhole},

    {Action::ModifyResourceProviderConfigs, "modify_resource_provider_configs",
     "resource_providers", kWhole},
    {Action::MarkResourceProvidersGone, "mark_resource_providers_gone", "resource_providers",
     kWhole},
    {Action::ViewResourceProviders, "view_resource_providers", "resource_providers", kWhole},
    {Action::PruneImages, "prune_images", "images", kWhole},

    {Action::ViewNamespaces, "view_namespaces", "namespaces", ObjectKind::Namespace},
    {Action::ChangeNamespaces, "change_namespaces", "namespaces", ObjectKind::Namespace},
}};

constexpr bool in_order() {
  for (std::size_t i = 0; i < kRows.size(); ++i) {
    if (static_cast<std::size_t>(kRows[i].action) != i) return false;
  }
  return true;
}
static_assert(in_order());

const Row& row_of(Action action) {
  const auto index = static_cast<std::size_t>(action);
  CHECK(index < kRows.size());
  return kRows[index];
}

}  // namespace

std::string_view name_of(Action action) { return row_of(action).name; }

std::string_view object_field(Action action) { return row_of(action).object_field; }

ObjectKind object_kind(Action action) { return row_of(action).kind; }

std::optional<Action> action_named(std::string_view name) {
  if (name == "shutdown_frameworks") return Action::TeardownFrameworks;
  const auto* const found =
      std::find_if(kRows.begin(), kRows.end(), [name](const Row& row) { return row.name == name; });
  if (found == kRows.end()) return std::nullopt;
  return found->action;
}

}  // namespace meseta
