// Action is an operation that needs authorization. ObjectKind is the kind of object it applies to.
//
// Each action has the name of its list in the ACLs of Mesos 1.11: `run_tasks` has the ACLs for
// RunTasks, with the allowed `users`. shutdown_frameworks, its name before Mesos 0.27, is accepted
// for teardown_frameworks.
//
// The launch of a nested container needs two permissions: one for the user of the parent container
// and one for the user of the command, if it has its own.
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

  // Mesos has neither. See Authorizer::grants().
  ViewNamespaces,
  ChangeNamespaces,
};

inline constexpr std::size_t kActions = static_cast<std::size_t>(Action::ChangeNamespaces) + 1;

enum class ObjectKind : std::uint8_t {
  Role,       // A value that ends in `/%` means all roles below.
  User,       // A user of the operating system.
  Principal,  // The principal of a framework, a reservation or a volume.
  Path,       // The path of an endpoint. See is_endpoint().
  Whole,      // The action has no values. It is allowed for ANY or for NONE.
  Namespace,  // Of services.
};

[[nodiscard]] std::string_view name_of(Action action);

// The field with the objects, such as `users` for RunTasks.
[[nodiscard]] std::string_view object_field(Action action);
[[nodiscard]] ObjectKind object_kind(Action action);

// Finds an action by its name or an older name.
[[nodiscard]] std::optional<Action> action_named(std::string_view name);

}  // namespace meseta
