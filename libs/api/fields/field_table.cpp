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
constexpr Row see(std::string_view path, Subject parts) { return {path, {}, {}, parts}; }

constexpr Why kNeedsMesos = "needs --containerizers=mesos";
constexpr Why kNeedsDocker = "needs --containerizers=docker and a container of type DOCKER";
constexpr Why kNeedsTypeMesos = "needs --containerizers=mesos and a container of type MESOS";
constexpr Cell kLacks = refused(kNeedsMesos);
constexpr Cell kSkips = warned(kNeedsMesos);

constexpr Cells kAlways = all(kApplied);
constexpr Cells kNever = all(kNoEffect);
constexpr Cells kHandedOn = all(kPassed);
constexpr Cells kShownToModules{kApplied, kApplied, kApplied, kPassed};
constexpr Cells kNotByModules{kApplied, kApplied, kApplied, kLacks};
constexpr Cells kContainedOrRefused{kApplied, kApplied, kLacks, kLacks};
constexpr Cells kContainedOrWarned{kApplied, kApplied, kSkips, kSkips};
constexpr Cells kMounted{kApplied, kApplied, kLacks, kPassed};
constexpr Cells kDockerOrWarned{warned(kNeedsDocker), kApplied, warned(kNeedsDocker),
                                warned(kNeedsDocker)};
constexpr Cells kDockerOrRefused{refused(kNeedsDocker), kApplied, refused(kNeedsDocker),
                                 refused(kNeedsDocker)};
constexpr Cells kMostlyDocker{kDepends, kApplied, refused(kNeedsDocker), refused(kNeedsDocker)};
constexpr Cells kOfAnyVolume{kApplied, kApplied, kDepends, kPassed};
constexpr Cell kForPlugins{Outcome::Warned, "needs a named network", "network_infos.name",
                           Outcome::Passed};
constexpr Cells kForCniPlugins{kForPlugins, warned(kNeedsTypeMesos), kSkips, kSkips};

constexpr std::string_view kShown = "shown in the state";
constexpr std::string_view kOfPriorities = "only in Meseta; [also a label](preemption.md)";

constexpr auto kTask = std::to_array<Row>({
    {"name", kNever, kShown},
    {"task_id", kAlways},
    {"agent_id", kAlways, "must match the agent of the offers"},
    see("resources", Subject::Resource),
    {"limits", kContainedOrWarned, "`mesos` needs `cgroups/cpu` and `cgroups/mem`, or it warns"},
    see("command", Subject::Command),
    see("executor", Subject::CustomExecutor),
    see("container", Subject::Container),
    see("health_check", Subject::HealthCheck),
    see("check", Subject::Check),
    {"kill_policy", kAlways},
    {"max_completion_time", kAlways},
    {"data", kNever, "only a custom executor reads it"},
    {"labels", kNever,
     "shown in the state and to modules. Some that begin with `meseta.` have an effect, for "
     "example on [images](images.md#task-labels)"},
    {"discovery", kNever, kShown},
    {"priority", kAlways, kOfPriorities},
    {"away_group", kAlways, kOfPriorities},
    {"away_max", kAlways, kOfPriorities},
});

constexpr Cell without_shell(Outcome outcome) {
  return {Outcome::Warned, "needs shell=false", "shell=false", outcome};
}

constexpr auto kCommand = std::to_array<Row>({
    {"value", kShownToModules},
    {"shell", kShownToModules},
    {"shell=false", kShownToModules},
    {"arguments",
     {without_shell(Outcome::Applied), kApplied, without_shell(Outcome::Applied),
      without_shell(Outcome::Passed)}},
    {"user", kAlways, "a user other than the agent's needs root"},
    see("environment.variables", Subject::Variable),
    {"uris.value", kAlways},
    {"uris.executable", kAlways},
    {"uris.extract", kAlways},
    {"uris.cache", kAlways},
    {"uris.output_file", kAlways},
});

constexpr auto kVariable = std::to_array<Row>({
    {"name", kShownToModules},
    {"value", kShownToModules},
    {"type", kNotByModules},
    see("secret", Subject::Secret),
});

constexpr auto kSecret = std::to_array<Row>({
    {"type", kNotByModules},
    {"value", kNotByModules},
    {"reference.name", kNotByModules, "needs `--secrets-dir` or a module"},
    {"reference.key", kNotByModules},
});

constexpr auto kContainer = std::to_array<Row>({
    {"type", kAlways,
     "`docker` runs containers of type DOCKER, and the others run those of type MESOS"},
    see("volumes", Subject::Volume),
    see("mesos.image", Subject::Image),
    {"hostname", kContainedOrWarned, "Docker refuses it in the host's network"},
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
     "`mesos` warns of a `volume` for Docker's socket, and refuses the others"},
    {"network_infos.name",
     {kApplied,
      {Outcome::Warned, "Docker needs docker.network=USER", "docker.network=USER",
       Outcome::Applied},
      kSkips,
      kLacks},
     "`process`, and `mesos` without `network/cni`, refuse it, but only warn of `default` and "
     "`host` without `--network-cni-config-dir`"},
    {"network_infos.port_mappings.{host_port,container_port,protocol}", kContainedOrWarned,
     "`mesos` needs a `name`, or it warns"},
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
    {"linux_info.seccomp.unconfined", {kApplied, kApplied, kNoEffect, kSkips}},
    {"linux_info.share_pid_namespace",
     {kApplied, kApplied, kNoEffect, kSkips},
     "[rules for groups](isolators.md#task-groups)"},
    {"linux_info.share_pid_namespace=false", kContainedOrRefused},
    {"linux_info.ipc_mode",
     {kApplied, kApplied, kNoEffect, kSkips},
     "[rules for groups](isolators.md#task-groups)"},
    {"linux_info.ipc_mode=PRIVATE", kContainedOrRefused},
    {"linux_info.shm_size", kContainedOrWarned},
    {"linux_info.share_cgroups", kNever},
    {"linux_info.share_cgroups=true", all(warned("containers never share their cgroups"))},
    {"rlimit_info.rlimits.{type,soft,hard}", kContainedOrRefused},
    {"tty_info", {kApplied, refused(kNeedsTypeMesos), kApplied, kApplied}, "refused for executors"},
    {"tty_info.window_size.{rows,columns}",
     {kApplied, refused(kNeedsTypeMesos), kApplied, kApplied}},
});

constexpr auto kVolume = std::to_array<Row>({
    {"container_path", kOfAnyVolume, "see the rows for the volume's source"},
    {"mode", kOfAnyVolume, "see the rows for the volume's source"},
    {"host_path", kMounted, "a relative path is inside the sandbox, and is refused for modules"},
    {"image",
     all(refused("a volume cannot come from an image; fetch its files with command.uris"))},
    {"source.type", kOfAnyVolume, "see the rows for the volume's source"},
    {"source.host_path.path", kMounted},
    {"source.host_path.mount_propagation", kContainedOrRefused},
    {"source.host_path.mount_propagation.mode=BIDIRECTIONAL", kDockerOrRefused},
    {"source.sandbox_path.{type,path}",
     {kApplied, kApplied, kDepends, kLacks},
     "`process` refuses all but a persistent volume of the group's executor"},
    {"source.docker_volume.name", kContainedOrRefused},
    {"source.docker_volume.driver", kContainedOrRefused},
    {"source.docker_volume.driver_options", {kPassed, kPassed, kLacks, kLacks}},
    {"source.secret",
     {kApplied, kApplied, kDepends, kLacks},
     "`process` refuses it if the agent runs as root",
     Subject::Secret},
    {"source.csi_volume", all(refused("there are no CSI plugins; use a docker_volume"))},
});

constexpr Cell kOtherImage = warned("Docker uses docker.image instead");

constexpr auto kImage = std::to_array<Row>({
    {"type", kNever, "the type depends on whether `docker` or `appc` is set"},
    {"docker.name",
     {kApplied,
      {Outcome::Warned, kOtherImage.why, "docker.config", Outcome::NoEffect},
      kLacks,
      kPassed}},
    {"docker.config", kContainedOrWarned, {}, Subject::Secret},
    {"docker.credential", all(warned("credentials come from docker.config or --docker-config"))},
    {"appc.name", {kApplied, kOtherImage, kLacks, kPassed}, "`mesos` needs it in `--images-dir`"},
    {"appc.id",
     all(refused("an Appc image id cannot be verified; use a Docker image with a digest"))},
    {"appc.labels", all(warned("an Appc image is looked up by name only"))},
    {"cached", {kApplied, kOtherImage, kSkips, kSkips}},
});

constexpr auto kHealthCheck = std::to_array<Row>({
    {"type", kAlways},
    {"type=COMMAND", kNotByModules},
    see("command", Subject::CheckCommand),
    {"http.port", kAlways},
    {"http.path", kAlways},
    {"http.scheme", kAlways},
    {"http.protocol", kAlways,
     "a Docker container with its own address is checked at that address"},
    {"http.statuses", all(warned("statuses 200 to 399 count as healthy"))},
    {"tcp.port", kAlways},
    {"tcp.protocol", kAlways},
    {"delay_seconds", kAlways},
    {"interval_seconds", kAlways},
    {"timeout_seconds", kAlways},
    {"grace_period_seconds", kAlways},
    {"consecutive_failures", kAlways},
});

constexpr auto kCheck = std::to_array<Row>({
    {"type", kAlways},
    {"type=COMMAND", kNotByModules},
    see("command.command", Subject::CheckCommand),
    {"http.port", kAlways},
    {"http.path", kAlways},
    {"tcp.port", kAlways},
    {"delay_seconds", kAlways},
    {"interval_seconds", kAlways},
    {"timeout_seconds", kAlways},
});

constexpr auto kCheckCommand = std::to_array<Row>({
    {"value", kNotByModules},
    {"shell", kNotByModules},
    {"arguments", kNotByModules, "no effect with the shell"},
    {"environment.variables.{name,value}", kNotByModules},
    {"environment.variables.type", kNotByModules},
    {"environment.variables.secret", kNotByModules, {}, Subject::Secret},
    {"user", all(warned("a check runs as its task's user"))},
    {"uris", all(warned("a check uses its task's files"))},
});

constexpr std::string_view kOwnFramework = "an executor belongs to the framework that launches it";

constexpr auto kCustomExecutor = std::to_array<Row>({
    {"type", kAlways},
    {"executor_id", kAlways},
    {"framework_id", kNever, kOwnFramework},
    see("resources", Subject::Resource),
    see("command", Subject::Command),
    see("container", Subject::Container),
    {"shutdown_grace_period", kAlways},
    {"data", kHandedOn},
    {"name", kHandedOn},
    {"source", kHandedOn},
    {"labels", kHandedOn},
    {"discovery", kHandedOn},
});

constexpr auto kCustomTask = std::to_array<Row>({
    {"name", kHandedOn},
    {"task_id", kAlways},
    {"agent_id", kAlways},
    see("resources", Subject::Resource),
    {"limits",
     {kApplied, kApplied, kPassed, kPassed},
     "the executor's container gets the sum of its tasks' limits"},
    see("executor", Subject::CustomExecutor),
    {"command", kHandedOn, "only a task in a group can have a command"},
    {"container", kHandedOn, "the task runs in the executor's container"},
    {"health_check", kHandedOn},
    {"check", kHandedOn},
    {"kill_policy", kHandedOn},
    {"max_completion_time", kHandedOn},
    {"data", kHandedOn},
    {"labels", kHandedOn},
    {"discovery", kHandedOn},
    {"priority", kAlways, kOfPriorities},
    {"away_group", kAlways, kOfPriorities},
    {"away_max", kAlways, kOfPriorities},
});

constexpr auto kDefaultExecutor = std::to_array<Row>({
    {"type", kAlways},
    {"executor_id", kAlways},
    {"framework_id", kNever, kOwnFramework},
    see("resources", Subject::Resource),
    {"command", all(warned("only an executor of type CUSTOM runs a command"))},
    {"container", {}, "its tasks inherit most of it", Subject::Container},
    {"shutdown_grace_period", all(warned("each task has its own kill_policy"))},
    {"data", kNever},
    {"name", kNever, kShown},
    {"source", kNever, kShown},
    {"labels", kNever, kShown},
    {"discovery", kNever},
});

constexpr Cells kOfParent =
    all(refused("a nested container inherits this setting from its parent"));

constexpr auto kNestedContainer = std::to_array<Row>({
    {"container_id.{value,parent}", kAlways},
    {"resources", kNever, "a nested container uses its parent's resources"},
    {"limits", kOfParent},
    {"command.value", kAlways},
    {"command.shell", kAlways},
    {"command.arguments", kAlways, "no effect with the shell"},
    {"command.user", kAlways},
    {"command.environment.variables.{name,value}", kAlways},
    {"command.environment.variables.type", kAlways},
    {"command.environment.variables.secret", kAlways, {}, Subject::Secret},
    {"command.uris", kOfParent},
    {"container.type", kNever},
    {"container.tty_info.window_size.{rows,columns}", kAlways},
    {"container.docker", kOfParent},
    {"container.mesos.image", kOfParent},
    {"container.volumes", kOfParent},
    {"container.hostname", kOfParent},
    {"container.network_infos", kOfParent},
    {"container.rlimit_info", kOfParent},
    {"container.linux_info.capability_info", kOfParent},
    {"container.linux_info.effective_capabilities", kOfParent},
    {"container.linux_info.bounding_capabilities", kOfParent},
    {"container.linux_info.seccomp", kOfParent},
    {"container.linux_info.shm_size", kOfParent},
    {"container.linux_info.ipc_mode", kNever},
    {"container.linux_info.ipc_mode=PRIVATE", kOfParent},
    {"container.linux_info.share_pid_namespace", kNever},
    {"container.linux_info.share_pid_namespace=false", kOfParent},
    {"container.linux_info.share_cgroups", kNever},
    {"container.linux_info.share_cgroups=false", kOfParent},
});

constexpr std::string_view kAsOffered = "must be as in the offer";
constexpr std::string_view kSelects = "only selects among the agent's `--resources`";
constexpr Cells kOnItsDisk =
    all(refused("a persistent volume is always a folder on its disk; use container.volumes"));

constexpr auto kResource = std::to_array<Row>({
    {"name", kAlways,
     "[isolators](isolators.md) enforce the amounts; `gpus` without a GPU isolator cause a "
     "warning"},
    {"type", kAlways},
    {"scalar", kAlways},
    {"ranges.range.{begin,end}", kAlways},
    {"set", kAlways},
    {"allocation_info", kAlways, kAsOffered},
    {"role", kAlways, "only without `reservations`"},
    {"reservation.principal", kAlways},
    {"reservation.labels", kAlways},
    {"reservation.role", kNever, "the role is read only from `reservations`"},
    {"reservation.type", kNever, "the type is always DYNAMIC"},
    {"reservations.type", kAlways},
    {"reservations.role", kAlways},
    {"reservations.principal", kAlways},
    {"reservations.labels", kAlways},
    {"revocable", kAlways, "must be as in the offer; a QoS controller can evict the task"},
    {"provider_id", kAlways, kSelects},
    {"shared", kAlways},
    {"disk.persistence.id", kNotByModules},
    {"disk.persistence.principal", kAlways},
    {"disk.volume.container_path", kNotByModules},
    {"disk.volume.mode", kNotByModules, "RO needs root or Docker"},
    {"disk.volume.host_path", kOnItsDisk},
    {"disk.volume.image", kOnItsDisk},
    {"disk.volume.source", kOnItsDisk},
    {"disk.source.type", kAlways,
     "must be as in the offer; only a persistent volume is stored on that disk"},
    {"disk.source.path", kAlways, kAsOffered},
    {"disk.source.mount", kAlways, kAsOffered},
    {"disk.source.id", kAlways, kSelects},
    {"disk.source.profile", kAlways, kSelects},
    {"disk.source.vendor", kAlways, kSelects},
    {"disk.source.metadata", kAlways, kSelects},
});

constexpr Cells kNeedsProviders =
    all(refused("there are no resource providers; list disks in --resources"));

constexpr auto kOperation = std::to_array<Row>({
    {"type", kAlways},
    {"id", kAlways, "refused for launches"},
    see("launch.task_infos", Subject::Task),
    {"launch_group.executor", {}, "or a [custom one](#custom-executor)", Subject::DefaultExecutor},
    see("launch_group.task_group.tasks", Subject::Task),
    {"reserve.resources", kAlways, {}, Subject::Resource},
    {"reserve.source", kAlways, {}, Subject::Resource},
    {"unreserve.resources", kAlways, {}, Subject::Resource},
    {"create.volumes", kAlways, {}, Subject::Resource},
    {"create.volumes.disk.volume.mode=RO",
     all(refused("a new volume must be RW; a task can mount it as RO"))},
    {"destroy.volumes", kAlways, {}, Subject::Resource},
    {"grow_volume.volume", kAlways, {}, Subject::Resource},
    {"grow_volume.addition", kAlways, {}, Subject::Resource},
    {"shrink_volume.volume", kAlways, {}, Subject::Resource},
    {"shrink_volume.subtract", kAlways},
    {"create_disk", kNeedsProviders},
    {"destroy_disk", kNeedsProviders},
});

constexpr auto kFramework = std::to_array<Row>({
    {"id", kAlways},
    {"name", kNever, kShown},
    {"user", kAlways},
    {"principal", kAlways},
    {"role", kAlways},
    {"roles", kAlways},
    {"failover_timeout", kAlways},
    {"checkpoint", kAlways},
    {"capabilities.type", kAlways, "an unknown capability is ignored"},
    {"capabilities.type=MULTI_ROLE", kAlways},
    {"capabilities.type=RESERVATION_REFINEMENT", kAlways},
    {"capabilities.type=REVOCABLE_RESOURCES", kAlways},
    {"capabilities.type=SHARED_RESOURCES", kAlways},
    {"capabilities.type=GPU_RESOURCES", kAlways},
    {"capabilities.type=REGION_AWARE", kAlways},
    {"capabilities.type=PARTITION_AWARE", kAlways},
    {"capabilities.type=TASK_KILLING_STATE", kAlways},
    {"offer_filters", kAlways},
    {"hostname", kNever, kShown},
    {"webui_url", kNever, kShown},
    {"labels", kNever, "shown in the state. `meseta.priority` stands for `priority`"},
    {"priority", kAlways, kOfPriorities},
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
