#include "api/fields/field_table.hpp"

namespace meseta::api::fields {

namespace {

// The cells of one row, in the order of Column: mesos, docker, process, module.
using Cells = std::array<Cell, kColumns>;
using Why = std::string_view;

constexpr Cell kApplied{Outcome::Applied};
constexpr Cell kPassed{Outcome::Passed};
constexpr Cell kNoEffect{Outcome::NoEffect};
constexpr Cell kDepends{Outcome::Depends};
constexpr Cell refused(Why why) { return {Outcome::Refused, why}; }
constexpr Cell warned(Why why) { return {Outcome::Warned, why}; }
constexpr Cells all(Cell cell) { return {cell, cell, cell, cell}; }
constexpr Row nested_row(std::string_view path, Subject parts) { return {path, {}, {}, parts}; }

constexpr Why kNeedsMesos = "needs --containerizers=mesos";
constexpr Why kNeedsDocker = "needs --containerizers=docker and a container of type DOCKER";
constexpr Why kNeedsTypeMesos = "needs --containerizers=mesos and a container of type MESOS";
constexpr Cell kRefusedNeedsMesos = refused(kNeedsMesos);
constexpr Cell kWarnedNeedsMesos = warned(kNeedsMesos);

constexpr Cells kAllApplied = all(kApplied);
constexpr Cells kAllNoEffect = all(kNoEffect);
constexpr Cells kAllPassed = all(kPassed);
constexpr Cells kPassedToModules{kApplied, kApplied, kApplied, kPassed};
constexpr Cells kRefusedByModules{kApplied, kApplied, kApplied, kRefusedNeedsMesos};
constexpr Cells kContainedOrRefused{kApplied, kApplied, kRefusedNeedsMesos, kRefusedNeedsMesos};
constexpr Cells kContainedOrWarned{kApplied, kApplied, kWarnedNeedsMesos, kWarnedNeedsMesos};
constexpr Cells kMounted{kApplied, kApplied, kRefusedNeedsMesos, kPassed};
constexpr Cells kDockerOrWarned{warned(kNeedsDocker), kApplied, warned(kNeedsDocker),
                                warned(kNeedsDocker)};
constexpr Cells kDockerOrRefused{refused(kNeedsDocker), kApplied, refused(kNeedsDocker),
                                 refused(kNeedsDocker)};
constexpr Cells kMostlyDocker{kDepends, kApplied, refused(kNeedsDocker), refused(kNeedsDocker)};
constexpr Cells kAnyVolume{kApplied, kApplied, kDepends, kPassed};
constexpr Cell kForPlugins{Outcome::Warned, "needs a named network", "network_infos.name",
                           Outcome::Passed};
constexpr Cells kForCniPlugins{kForPlugins, warned(kNeedsTypeMesos), kWarnedNeedsMesos,
                               kWarnedNeedsMesos};

constexpr std::string_view kShownNote = "shown in the state";
constexpr std::string_view kPriorityNote =
    "only in Meseta; [can also be set with a label](preemption.md)";

constexpr auto kTask = std::to_array<Row>({
    {"name", kAllNoEffect, kShownNote},
    {"task_id", kAllApplied},
    {"agent_id", kAllApplied, "must match the agent of the offers"},
    nested_row("resources", Subject::Resource),
    {"limits", kContainedOrWarned,
     "`mesos` warns unless it has the `cgroups/cpu` and `cgroups/mem` isolators"},
    nested_row("command", Subject::Command),
    nested_row("executor", Subject::CustomExecutor),
    nested_row("container", Subject::Container),
    nested_row("health_check", Subject::HealthCheck),
    nested_row("check", Subject::Check),
    {"kill_policy", kAllApplied},
    {"max_completion_time", kAllApplied},
    {"data", kAllNoEffect, "only a custom executor reads it"},
    {"labels", kAllNoEffect,
     "shown in the state and to modules. Some that begin with `meseta.` have an effect, for "
     "example on [images](images.md#task-labels)"},
    {"discovery", kAllNoEffect, kShownNote},
    {"priority", kAllApplied, kPriorityNote},
    {"away_group", kAllApplied, kPriorityNote},
    {"away_max", kAllApplied, kPriorityNote},
});

constexpr Cell without_shell(Outcome outcome) {
  return {Outcome::Warned, "needs shell=false", "shell=false", outcome};
}

constexpr auto kCommand = std::to_array<Row>({
    {"value", kPassedToModules},
    {"shell", kPassedToModules},
    {"shell=false", kPassedToModules},
    {"arguments",
     {without_shell(Outcome::Applied), kApplied, without_shell(Outcome::Applied),
      without_shell(Outcome::Passed)}},
    {"user", kAllApplied, "switching to another user requires an agent that runs as root"},
    nested_row("environment.variables", Subject::Variable),
    {"uris.value", kAllApplied},
    {"uris.executable", kAllApplied},
    {"uris.extract", kAllApplied},
    {"uris.cache", kAllApplied},
    {"uris.output_file", kAllApplied},
});

constexpr auto kVariable = std::to_array<Row>({
    {"name", kPassedToModules},
    {"value", kPassedToModules},
    {"type", kRefusedByModules},
    nested_row("secret", Subject::Secret),
});

constexpr auto kSecret = std::to_array<Row>({
    {"type", kRefusedByModules},
    {"value", kRefusedByModules},
    {"reference.name", kRefusedByModules, "needs `--secrets-dir` or a module"},
    {"reference.key", kRefusedByModules},
});

constexpr auto kContainer = std::to_array<Row>({
    {"type", kAllApplied,
     "`docker` runs containers of type DOCKER, and the others run those of type MESOS"},
    nested_row("volumes", Subject::Volume),
    nested_row("mesos.image", Subject::Image),
    {"hostname", kContainedOrWarned, "Docker refuses it with host networking"},
    {"docker.image", kMounted,
     "with type MESOS, `mesos.image` must be unset or name the same image"},
    {"docker.force_pull_image", kContainedOrWarned},
    {"docker.volume_driver", kContainedOrRefused},
    {"docker.network", {kNoEffect, kApplied, kNoEffect, kNoEffect}},
    {"docker.network=BRIDGE", kDockerOrRefused},
    {"docker.network=NONE", kDockerOrRefused},
    {"docker.network=USER", kMostlyDocker, "`mesos` refuses it unless `network_infos` has a name"},
    {"docker.port_mappings.{host_port,container_port,protocol}", kDockerOrWarned},
    {"docker.privileged", kDockerOrWarned},
    {"docker.parameters.{key,value}", kMostlyDocker,
     "`mesos` warns about a `volume` parameter for Docker's socket, and refuses all other "
     "parameters"},
    {"network_infos.name",
     {kApplied,
      {Outcome::Warned, "Docker needs docker.network=USER", "docker.network=USER",
       Outcome::Applied},
      kWarnedNeedsMesos,
      kRefusedNeedsMesos},
     "refused by `process`, and by `mesos` without `network/cni`; if `--network-cni-config-dir` is "
     "not set, the names `default` and `host` only cause a warning"},
    {"network_infos.port_mappings.{host_port,container_port,protocol}", kContainedOrWarned,
     "`mesos` warns unless the network has a `name`"},
    {"network_infos.ip_addresses", kForCniPlugins, "with Docker, use the `ip` parameter"},
    {"network_infos.groups", kForCniPlugins},
    {"network_infos.labels", {kPassed, kNoEffect, kNoEffect, kNoEffect}},
    {"linux_info.capability_info", kContainedOrRefused,
     "[limited with Docker](docker.md#user-and-rights)"},
    {"linux_info.effective_capabilities", kContainedOrRefused,
     "[limited with Docker](docker.md#user-and-rights)"},
    {"linux_info.bounding_capabilities", kContainedOrRefused,
     "[limited with Docker](docker.md#user-and-rights)"},
    {"linux_info.seccomp.profile_name", kContainedOrRefused, "needs `--seccomp-config-dir`"},
    {"linux_info.seccomp.unconfined", {kApplied, kApplied, kNoEffect, kWarnedNeedsMesos}},
    {"linux_info.share_pid_namespace",
     {kApplied, kApplied, kNoEffect, kWarnedNeedsMesos},
     "[rules for groups](isolators.md#task-groups)"},
    {"linux_info.share_pid_namespace=false", kContainedOrRefused},
    {"linux_info.ipc_mode",
     {kApplied, kApplied, kNoEffect, kWarnedNeedsMesos},
     "[rules for groups](isolators.md#task-groups)"},
    {"linux_info.ipc_mode=PRIVATE", kContainedOrRefused},
    {"linux_info.shm_size", kContainedOrWarned},
    {"linux_info.share_cgroups", kAllNoEffect},
    {"linux_info.share_cgroups=true", all(warned("containers never share their cgroups"))},
    {"rlimit_info.rlimits.{type,soft,hard}", kContainedOrRefused},
    {"tty_info", {kApplied, refused(kNeedsTypeMesos), kApplied, kApplied}, "refused for executors"},
    {"tty_info.window_size.{rows,columns}",
     {kApplied, refused(kNeedsTypeMesos), kApplied, kApplied}},
});

constexpr auto kVolume = std::to_array<Row>({
    {"container_path", kAnyVolume, "see the rows for the volume's source"},
    {"mode", kAnyVolume, "see the rows for the volume's source"},
    {"host_path", kMounted, "a relative path is inside the sandbox, and is refused for modules"},
    {"image",
     all(refused("a volume cannot come from an image; fetch its files with command.uris"))},
    {"source.type", kAnyVolume, "see the rows for the volume's source"},
    {"source.host_path.path", kMounted},
    {"source.host_path.mount_propagation", kContainedOrRefused},
    {"source.host_path.mount_propagation.mode=BIDIRECTIONAL", kDockerOrRefused},
    {"source.sandbox_path.{type,path}",
     {kApplied, kApplied, kDepends, kRefusedNeedsMesos},
     "`process` accepts only a persistent volume of the group's executor"},
    {"source.docker_volume.name", kContainedOrRefused},
    {"source.docker_volume.driver", kContainedOrRefused},
    {"source.docker_volume.driver_options",
     {kPassed, kPassed, kRefusedNeedsMesos, kRefusedNeedsMesos}},
    {"source.secret",
     {kApplied, kApplied, kDepends, kRefusedNeedsMesos},
     "`process` refuses it if the agent runs as root",
     Subject::Secret},
    {"source.csi_volume", all(refused("there are no CSI plugins; use a docker_volume"))},
});

constexpr Cell kOtherImage = warned("Docker uses docker.image instead");

constexpr auto kImage = std::to_array<Row>({
    {"type", kAllNoEffect, "the type depends on whether `docker` or `appc` is set"},
    {"docker.name",
     {kApplied,
      {Outcome::Warned, kOtherImage.why, "docker.config", Outcome::NoEffect},
      kRefusedNeedsMesos,
      kPassed}},
    {"docker.config", kContainedOrWarned, {}, Subject::Secret},
    {"docker.credential", all(warned("credentials come from docker.config or --docker-config"))},
    {"appc.name",
     {kApplied, kOtherImage, kRefusedNeedsMesos, kPassed},
     "`mesos` needs the image to be in `--images-dir`"},
    {"appc.id",
     all(refused("an Appc image id cannot be verified; use a Docker image with a digest"))},
    {"appc.labels", all(warned("an Appc image is looked up by name only"))},
    {"cached", {kApplied, kOtherImage, kWarnedNeedsMesos, kWarnedNeedsMesos}},
});

constexpr auto kHealthCheck = std::to_array<Row>({
    {"type", kAllApplied},
    {"type=COMMAND", kRefusedByModules},
    nested_row("command", Subject::CheckCommand),
    {"http.port", kAllApplied},
    {"http.path", kAllApplied},
    {"http.scheme", kAllApplied},
    {"http.protocol", kAllApplied,
     "a Docker container with its own address is checked at that address"},
    {"http.statuses", all(warned("statuses 200 to 399 count as healthy"))},
    {"tcp.port", kAllApplied},
    {"tcp.protocol", kAllApplied},
    {"delay_seconds", kAllApplied},
    {"interval_seconds", kAllApplied},
    {"timeout_seconds", kAllApplied},
    {"grace_period_seconds", kAllApplied},
    {"consecutive_failures", kAllApplied},
});

constexpr auto kCheck = std::to_array<Row>({
    {"type", kAllApplied},
    {"type=COMMAND", kRefusedByModules},
    nested_row("command.command", Subject::CheckCommand),
    {"http.port", kAllApplied},
    {"http.path", kAllApplied},
    {"tcp.port", kAllApplied},
    {"delay_seconds", kAllApplied},
    {"interval_seconds", kAllApplied},
    {"timeout_seconds", kAllApplied},
});

constexpr auto kCheckCommand = std::to_array<Row>({
    {"value", kRefusedByModules},
    {"shell", kRefusedByModules},
    {"arguments", kRefusedByModules, "no effect with `shell=true`"},
    {"environment.variables.{name,value}", kRefusedByModules},
    {"environment.variables.type", kRefusedByModules},
    {"environment.variables.secret", kRefusedByModules, {}, Subject::Secret},
    {"user", all(warned("a check runs as its task's user"))},
    {"uris", all(warned("a check uses its task's files"))},
});

constexpr std::string_view kOwnFramework = "an executor belongs to the framework that launches it";

constexpr auto kCustomExecutor = std::to_array<Row>({
    {"type", kAllApplied},
    {"executor_id", kAllApplied},
    {"framework_id", kAllNoEffect, kOwnFramework},
    nested_row("resources", Subject::Resource),
    nested_row("command", Subject::Command),
    nested_row("container", Subject::Container),
    {"shutdown_grace_period", kAllApplied},
    {"data", kAllPassed},
    {"name", kAllPassed},
    {"source", kAllPassed},
    {"labels", kAllPassed},
    {"discovery", kAllPassed},
});

constexpr auto kCustomTask = std::to_array<Row>({
    {"name", kAllPassed},
    {"task_id", kAllApplied},
    {"agent_id", kAllApplied},
    nested_row("resources", Subject::Resource),
    {"limits",
     {kApplied, kApplied, kPassed, kPassed},
     "the executor's container gets the sum of its tasks' limits"},
    nested_row("executor", Subject::CustomExecutor),
    {"command", kAllPassed, "only a task in a group can have a command"},
    {"container", kAllPassed, "the task runs in the executor's container"},
    {"health_check", kAllPassed},
    {"check", kAllPassed},
    {"kill_policy", kAllPassed},
    {"max_completion_time", kAllPassed},
    {"data", kAllPassed},
    {"labels", kAllPassed},
    {"discovery", kAllPassed},
    {"priority", kAllApplied, kPriorityNote},
    {"away_group", kAllApplied, kPriorityNote},
    {"away_max", kAllApplied, kPriorityNote},
});

constexpr auto kDefaultExecutor = std::to_array<Row>({
    {"type", kAllApplied},
    {"executor_id", kAllApplied},
    {"framework_id", kAllNoEffect, kOwnFramework},
    nested_row("resources", Subject::Resource),
    {"command", all(warned("only an executor of type CUSTOM runs a command"))},
    {"container", {}, "the executor's tasks inherit most of these settings", Subject::Container},
    {"shutdown_grace_period", all(warned("each task has its own kill_policy"))},
    {"data", kAllNoEffect},
    {"name", kAllNoEffect, kShownNote},
    {"source", kAllNoEffect, kShownNote},
    {"labels", kAllNoEffect, kShownNote},
    {"discovery", kAllNoEffect},
});

constexpr Cells kSetByParent =
    all(refused("a nested container inherits this setting from its parent"));

constexpr auto kNestedContainer = std::to_array<Row>({
    {"container_id.{value,parent}", kAllApplied},
    {"resources", kAllNoEffect, "a nested container uses its parent's resources"},
    {"limits", kSetByParent},
    {"command.value", kAllApplied},
    {"command.shell", kAllApplied},
    {"command.arguments", kAllApplied, "no effect with `shell=true`"},
    {"command.user", kAllApplied},
    {"command.environment.variables.{name,value}", kAllApplied},
    {"command.environment.variables.type", kAllApplied},
    {"command.environment.variables.secret", kAllApplied, {}, Subject::Secret},
    {"command.uris", kSetByParent},
    {"container.type", kAllNoEffect},
    {"container.tty_info.window_size.{rows,columns}", kAllApplied},
    {"container.docker", kSetByParent},
    {"container.mesos.image", kSetByParent},
    {"container.volumes", kSetByParent},
    {"container.hostname", kSetByParent},
    {"container.network_infos", kSetByParent},
    {"container.rlimit_info", kSetByParent},
    {"container.linux_info.capability_info", kSetByParent},
    {"container.linux_info.effective_capabilities", kSetByParent},
    {"container.linux_info.bounding_capabilities", kSetByParent},
    {"container.linux_info.seccomp", kSetByParent},
    {"container.linux_info.shm_size", kSetByParent},
    {"container.linux_info.ipc_mode", kAllNoEffect},
    {"container.linux_info.ipc_mode=PRIVATE", kSetByParent},
    {"container.linux_info.share_pid_namespace", kAllNoEffect},
    {"container.linux_info.share_pid_namespace=false", kSetByParent},
    {"container.linux_info.share_cgroups", kAllNoEffect},
    {"container.linux_info.share_cgroups=false", kSetByParent},
});

constexpr std::string_view kAsOffered = "must match the offer";
constexpr std::string_view kSelectsNote = "only selects among the agent's `--resources`";
constexpr Cells kVolumeRefused =
    all(refused("a persistent volume is always a folder on its disk; use container.volumes"));

constexpr auto kResource = std::to_array<Row>({
    {"name", kAllApplied,
     "[isolators](isolators.md) enforce the amounts; `gpus` without a GPU isolator cause a "
     "warning"},
    {"type", kAllApplied},
    {"scalar", kAllApplied},
    {"ranges.range.{begin,end}", kAllApplied},
    {"set", kAllApplied},
    {"allocation_info", kAllApplied, kAsOffered},
    {"role", kAllApplied, "used only if `reservations` is not set"},
    {"reservation.principal", kAllApplied},
    {"reservation.labels", kAllApplied},
    {"reservation.role", kAllNoEffect, "the role is read only from `reservations`"},
    {"reservation.type", kAllNoEffect, "the type is always DYNAMIC"},
    {"reservations.type", kAllApplied},
    {"reservations.role", kAllApplied},
    {"reservations.principal", kAllApplied},
    {"reservations.labels", kAllApplied},
    {"revocable", kAllApplied, "must match the offer; a QoS controller can evict the task"},
    {"provider_id", kAllApplied, kSelectsNote},
    {"shared", kAllApplied},
    {"disk.persistence.id", kRefusedByModules},
    {"disk.persistence.principal", kAllApplied},
    {"disk.volume.container_path", kRefusedByModules},
    {"disk.volume.mode", kRefusedByModules, "RO needs root or Docker"},
    {"disk.volume.host_path", kVolumeRefused},
    {"disk.volume.image", kVolumeRefused},
    {"disk.volume.source", kVolumeRefused},
    {"disk.source.type", kAllApplied,
     "must match the offer; only a persistent volume is stored on that disk"},
    {"disk.source.path", kAllApplied, kAsOffered},
    {"disk.source.mount", kAllApplied, kAsOffered},
    {"disk.source.id", kAllApplied, kSelectsNote},
    {"disk.source.profile", kAllApplied, kSelectsNote},
    {"disk.source.vendor", kAllApplied, kSelectsNote},
    {"disk.source.metadata", kAllApplied, kSelectsNote},
});

constexpr Cells kNeedsProviders =
    all(refused("there are no resource providers; list disks in --resources"));

constexpr auto kOperation = std::to_array<Row>({
    {"type", kAllApplied},
    {"id", kAllApplied, "refused for launches"},
    nested_row("launch.task_infos", Subject::Task),
    {"launch_group.executor",
     {},
     "can also be a [custom executor](#custom-executor)",
     Subject::DefaultExecutor},
    nested_row("launch_group.task_group.tasks", Subject::Task),
    {"reserve.resources", kAllApplied, {}, Subject::Resource},
    {"reserve.source", kAllApplied, {}, Subject::Resource},
    {"unreserve.resources", kAllApplied, {}, Subject::Resource},
    {"create.volumes", kAllApplied, {}, Subject::Resource},
    {"create.volumes.disk.volume.mode=RO",
     all(refused("a new volume must be RW; a task can mount it as RO"))},
    {"destroy.volumes", kAllApplied, {}, Subject::Resource},
    {"grow_volume.volume", kAllApplied, {}, Subject::Resource},
    {"grow_volume.addition", kAllApplied, {}, Subject::Resource},
    {"shrink_volume.volume", kAllApplied, {}, Subject::Resource},
    {"shrink_volume.subtract", kAllApplied},
    {"create_disk", kNeedsProviders},
    {"destroy_disk", kNeedsProviders},
});

constexpr auto kFramework = std::to_array<Row>({
    {"id", kAllApplied},
    {"name", kAllNoEffect, kShownNote},
    {"user", kAllApplied},
    {"principal", kAllApplied},
    {"role", kAllApplied},
    {"roles", kAllApplied},
    {"failover_timeout", kAllApplied},
    {"checkpoint", kAllApplied},
    {"capabilities.type", kAllApplied, "an unknown capability is ignored"},
    {"capabilities.type=MULTI_ROLE", kAllApplied},
    {"capabilities.type=RESERVATION_REFINEMENT", kAllApplied},
    {"capabilities.type=REVOCABLE_RESOURCES", kAllApplied},
    {"capabilities.type=SHARED_RESOURCES", kAllApplied},
    {"capabilities.type=GPU_RESOURCES", kAllApplied},
    {"capabilities.type=REGION_AWARE", kAllApplied},
    {"capabilities.type=PARTITION_AWARE", kAllApplied},
    {"capabilities.type=TASK_KILLING_STATE", kAllApplied},
    {"offer_filters", kAllApplied},
    {"hostname", kAllNoEffect, kShownNote},
    {"webui_url", kAllNoEffect, kShownNote},
    {"labels", kAllNoEffect,
     "shown in the state. The label `meseta.priority` is an alternative to `priority`"},
    {"priority", kAllApplied, kPriorityNote},
});

constexpr auto kSections = std::to_array<Section>({
    {Subject::Task, "Task", "TaskInfo", kTask},
    {Subject::Command, "Command", "CommandInfo", kCommand},
    {Subject::Variable, "Variable", "Environment.Variable", kVariable},
    {Subject::Secret, "Secret", "Secret", kSecret},
    {Subject::Container, "Container", "ContainerInfo", kContainer},
    {Subject::Volume, "Volume", "Volume", kVolume},
    {Subject::Image, "Image", "Image", kImage},
    {Subject::HealthCheck, "Health check", "HealthCheck", kHealthCheck},
    {Subject::Check, "Check", "CheckInfo", kCheck},
    {Subject::CheckCommand, "Check command", "CommandInfo", kCheckCommand},
    {Subject::CustomExecutor, "Custom executor", "ExecutorInfo", kCustomExecutor},
    {Subject::CustomTask, "Custom executor task", "TaskInfo", kCustomTask},
    {Subject::DefaultExecutor, "Default executor", "ExecutorInfo", kDefaultExecutor},
    {Subject::NestedContainer, "Nested container", "agent.Call.LaunchContainer", kNestedContainer},
    {Subject::Resource, "Resource", "Resource", kResource},
    {Subject::Operation, "Operation", "Offer.Operation", kOperation},
    {Subject::Framework, "Framework", "FrameworkInfo", kFramework},
});

}  // namespace

std::span<const Section> sections() { return kSections; }

}  // namespace meseta::api::fields
