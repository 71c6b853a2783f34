// Action is an operation that needs authorization. ObjectKind is the kind of object to which an
// action applies.
//
// Each action is named after its list in the ACLs of Mesos 1.11. For example, the list `run_tasks`
// holds the ACLs for RunTasks, and their objects are in the field `users`. `shutdown_frameworks`,
// the name before Mesos 0.27, is accepted as an alias of `teardown_frameworks`.
//
// Launching a nested container needs two permissions: one for the user of the parent container, and
// one for the user of the command, if the command specifies a user.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>

namespace meseta {

enum class Action : std::uint8_t {
  RegisterFrameworks,
  RunTasks,
  TeardownFrameworks,

  ReserveResources,
  UnreserveResources,
  CreateVolumes,
  DestroyVolumes,
  ResizeVolumes,
  CreateBlockDisks,
  DestroyBlockDisks,
  CreateMountDisks,
  DestroyMountDisks,
  DestroyRawDisks,

  GetQuotas,
  UpdateQuotas,
  UpdateWeights,

  ViewRoles,
  ViewFrameworks,
  ViewTasks,
  ViewExecutors,
  ViewContainers,
  ViewFlags,
  GetEndpoints,
  AccessSandboxes,
  AccessMesosLogs,
  SetLogLevel,

  RegisterAgents,
  DrainAgents,
  DeactivateAgents,
  ReactivateAgents,
  MarkAgentsGone,
  UpdateMaintenanceSchedules,
  GetMaintenanceSchedules,
  StartMaintenances,
  StopMaintenances,
  GetMaintenanceStatuses,

  LaunchNestedContainersAsUser,
  LaunchNestedContainersUnderParentWithUser,
  LaunchNestedContainerSessionsAsUser,
  LaunchNestedContainerSessionsUnderParentWithUser,
  AttachContainersInput,
  AttachContainersOutput,
  KillNestedContainers,
  WaitNestedContainers,
  RemoveNestedContainers,

  LaunchStandaloneContainers,
  KillStandaloneContainers,
  WaitStandaloneContainers,
  RemoveStandaloneContainers,
  ViewStandaloneContainers,

  ModifyResourceProviderConfigs,
  MarkResourceProvidersGone,
  ViewResourceProviders,
  PruneImages,

  // The following two actions do not exist in Mesos. See also Authorizer::grants().
  ViewNamespaces,
  ChangeNamespaces,
};

inline constexpr std::size_t kActions = static_cast<std::size_t>(Action::ChangeNamespaces) + 1;

enum class ObjectKind : std::uint8_t {
  Role,       // A role. A value that ends in `/%` matches all roles below the named role.
  User,       // A user of the operating system.
  Principal,  // The principal of a framework, a reservation or a volume.
  Path,       // The path of an endpoint. See is_endpoint().
  Whole,      // The action has no individual objects, so its ACLs can use only ANY or NONE.
  Namespace,  // A namespace of services.
};

[[nodiscard]] std::string_view name_of(Action action);

// Returns the name of the ACL field that lists the action's objects, such as `users` for RunTasks.
[[nodiscard]] std::string_view object_field(Action action);
[[nodiscard]] ObjectKind object_kind(Action action);

// Returns the action whose ACL list has this name or former name, or nullopt if there is none.
[[nodiscard]] std::optional<Action> action_named(std::string_view name);

}  // namespace meseta
