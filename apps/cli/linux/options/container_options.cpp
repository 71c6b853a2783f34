// This file defines the flags that configure containers. A flag has the same name as in Mesos if it
// has the same meaning.
#include <filesystem>

#include "api/fields/default_container.hpp"
#include "api/unknown_fields.hpp"
#include "backends/linux/io/net/socket_file.hpp"
#include "cli/flags/json_flag.hpp"
#include "cli/linux/options/option_flags.hpp"
#include "engine/base/try.hpp"

namespace meseta::cli {

namespace {

using Options = Daemon::Options;

std::string& containerizers(Options& o) { return o.containerizers; }
std::string& isolation(Options& o) { return o.isolation; }
std::string& on_request_isolators(Options& o) { return o.containers.on_request; }
std::string& cgroups_root(Options& o) { return o.containers.cgroups_root; }
std::string& images_folder(Options& o) { return o.containers.images; }
std::string& docker_registry(Options& o) { return o.containers.registry; }
std::string& image_store(Options& o) { return o.sandboxes.image_store; }
std::string& seccomp_folder(Options& o) { return o.containers.seccomp_folder; }
std::string& seccomp_profile(Options& o) { return o.containers.seccomp_profile; }
Duration& docker_timeout(Options& o) { return o.docker.timeout; }
bool& docker_kill_orphans(Options& o) { return o.docker.kill_orphans; }
std::string& cdi_folders(Options& o) { return o.containers.cdi_folders; }
std::string& gpu_devices(Options& o) { return o.containers.gpu_devices; }
bool& cfs_quota(Options& o) { return o.containers.cfs_quota; }
bool& swap_limited(Options& o) { return o.containers.swap_limited; }
std::uint32_t& processes_max(Options& o) { return o.containers.pids_max; }
std::string& perf_events(Options& o) { return o.containers.perf.events; }
Duration& perf_interval(Options& o) { return o.containers.perf.interval; }
Duration& perf_duration(Options& o) { return o.containers.perf.duration; }
bool& disk_enforced(Options& o) { return o.containers.disk_enforced; }
Duration& disk_interval(Options& o) { return o.containers.disk_interval; }

Result<void> read_default_container(const std::string& value, Options& to) {
  const auto json = json_of_flag("default-container-info", value);
  TRY(json);
  warn_of(*json, api::unknown_container_fields(json->text));
  to.default_container_json = json->text;
  return store(*json, api::parse_container(json->text), to.containers.default_container);
}

Result<void> read_capabilities(const std::string& flag, const std::string& value,
                               std::optional<std::uint64_t>& to) {
  const auto json = json_of_flag(flag, value);
  TRY(json);
  return store(*json, api::parse_capabilities(json->text), to.emplace());
}

Result<void> read_effective(const std::string& value, Options& to) {
  return read_capabilities("effective-capabilities", value, to.containers.capabilities);
}

Result<void> read_bounding(const std::string& value, Options& to) {
  return read_capabilities("bounding-capabilities", value, to.containers.bounding);
}

// Parses --docker-socket, which is either `unix://PATH`, as in DOCKER_HOST, or a plain path.
Result<void> read_docker_socket(const std::string& value, Options& to) {
  constexpr std::string_view kScheme = "unix://";
  const std::string path = value.starts_with(kScheme) ? value.substr(kScheme.size()) : value;
  if (!is_socket_path(path)) {
    return invalid_value(
        "--docker-socket", value,
        "an absolute path of at most " + std::to_string(kSocketPathMax) + " bytes");
  }
  to.docker.socket = path;
  return {};
}

// Parses --docker-config. If the flag names a file, only the path is stored. The file is read again
// for each container, because registry logins expire.
Result<void> read_docker_config(const std::string& value, Options& to) {
  const auto json = json_of_flag("docker-config", value);
  TRY(json);
  TRY(check_json(*json));
  to.docker.config =
      json->file.empty() ? json->text : std::filesystem::absolute(json->file).string();
  return {};
}

Result<void> read_sandbox_folder(const std::string& value, Options& to) {
  if (!value.starts_with('/') || value.size() < 2 || value.find(':') != std::string::npos) {
    return invalid_value("--sandbox-directory", value, "an absolute path without colons");
  }
  to.docker.sandbox_folder = value;
  return {};
}

OptionFlags gpu_flags() {
  return {
      text_flag({.name = "gpu-devices",
                 .value = "NAME,...",
                 .help = "GPUs to offer and isolate, by their names in CDI files: '0,1', UUIDs, or "
                         "'amd.com/gpu=all'. Turns on the gpu/cdi isolator.",
                 .standard = "all, with gpu/cdi or gpu/nvidia"},
                gpu_devices),
      text_flag({.name = "cdi-spec-dirs",
                 .value = "DIR,...",
                 .help = "Folders with the CDI files that describe GPUs. Later folders override "
                         "earlier ones. Turns on the gpu/cdi isolator.",
                 .standard = kCdiFolders},
                cdi_folders),
  };
}

// Returns the flags for container images and the Docker engine.
OptionFlags image_flags() {
  return {
      text_flag(
          {.name = "images-dir",
           .value = "DIR",
           .help = "Folder that contains unpacked images, OCI layouts, and 'docker save' archives.",
           .standard = "none"},
          images_folder),
      text_flag(
          {.name = "docker-registry",
           .value = "HOST[:PORT][/PATH]",
           .help = "Registry for Docker images that are not in --images-dir and whose names do not "
                   "include a registry. It can be a mirror. The Docker engine does not use it."},
          docker_registry),
      text_flag({.name = "docker-store-dir",
                 .value = "DIR",
                 .help = "Folder for pulled image layers.",
                 .standard = "a folder in --work-dir"},
                image_store),
      parsed_flag({.name = "docker-socket",
                   .value = "PATH",
                   .help = "Socket of the Docker engine, for --containerizers=docker."},
                  read_docker_socket, [](const Options& o) { return o.docker.socket; }),
      parsed_flag({.name = "docker-config",
                   .value = std::string(kJson),
                   .help = "Docker's config.json with the logins for private registries.",
                   .standard = "none"},
                  read_docker_config, show_nothing),
      duration_flag("docker-timeout", "Time to wait for a response from the Docker engine.",
                    docker_timeout, {seconds(1), days(1)}),
      bool_flag("docker-kill-orphans",
                "Remove Docker containers that belong to this agent but that it has no record of.",
                docker_kill_orphans),
      parsed_flag({.name = "sandbox-directory",
                   .value = "DIR",
                   .help = "Path at which the sandbox is mounted in Docker containers."},
                  read_sandbox_folder, [](const Options& o) { return o.docker.sandbox_folder; }),
  };
}

OptionFlags perf_flags() {
  return {
      text_flag({.name = "perf-events",
                 .value = "NAME,...",
                 .help = "Events that cgroups/perf_event counts, such as 'cycles,task-clock'.",
                 .standard = "none"},
                perf_events),
      duration_flag("perf-interval", "Interval between perf samples.", perf_interval,
                    {milliseconds(1), days(1)}),
      duration_flag("perf-duration", "Length of a perf sample.", perf_duration,
                    {milliseconds(1), days(1)}),
  };
}

OptionFlags namespace_flags() {
  return {
      bool_flag(
          "disallow-sharing-agent-pid-namespace",
          "Fail tasks that ask for the agent's PID namespace. Use it with the namespaces/pid "
          "isolator.",
          [](Daemon::Options& to) -> bool& { return to.containers.refuses_agent_pid_namespace; }),
  };
}

OptionFlags container_flags() {
  return {
      text_flag({.name = "containerizers",
                 .value = "NAME,...",
                 .help = "Containerizers to try for each task, in this order: mesos, process, "
                         "docker, or modules."},
                containerizers),
      text_flag({.name = "isolation",
                 .value = "NAME,...",
                 .help = "Isolators for the mesos containerizer, such as "
                         "'namespaces/pid,cgroups/mem', or modules.",
                 .standard = "none"},
                isolation),
      text_flag({.name = "isolation-on-request",
                 .value = "NAME,...",
                 .help = "Additional isolators, used only for tasks that ask for a feature such as "
                         "an image or a volume. Give their names, 'none', or 'all' for every "
                         "isolator that the agent can provide."},
                on_request_isolators),
      parsed_flag({.name = "effective-capabilities",
                   .value = std::string(kJson),
                   .help = "Mesos CapabilityInfo for tasks that use the mesos containerizer and "
                           "ask for no capabilities. Needs the linux/capabilities isolator.",
                   .standard = "the capabilities of the task's user"},
                  read_effective, show_nothing),
      parsed_flag({.name = "bounding-capabilities",
                   .value = std::string(kJson),
                   .help = "Mesos CapabilityInfo with all capabilities that a task can get from "
                           "the mesos containerizer. Needs the linux/capabilities isolator.",
                   .standard = "all"},
                  read_bounding, show_nothing),
      text_flag({.name = "cgroups-root",
                 .value = "NAME",
                 .help = "Parent of the cgroups that isolators create."},
                cgroups_root),
      bool_flag("cgroups-enable-cfs",
                "Limit containers to the CPUs they asked for, even if others are idle. Needs the "
                "cgroups/cpu isolator, or Docker.",
                cfs_quota),
      bool_flag("cgroups-limit-swap",
                "Limit a container's memory plus swap. Needs the cgroups/mem isolator.",
                swap_limited),
      count_flag("cgroups-pids-max",
                 "Maximum number of processes and threads in a container. Needs the cgroups/pids "
                 "isolator.",
                 processes_max, {1, 4'194'304}),
      parsed_flag({.name = "default-container-info",
                   .value = std::string(kJson),
                   .help = "Mesos ContainerInfo for tasks that do not specify one.",
                   .standard = "none"},
                  read_default_container, show_nothing),
      bool_flag("enforce-container-disk-quota",
                "Kill tasks that exceed the size of a persistent volume. The mesos containerizer "
                "also limits the sandbox of a task that asks for disk. Needs the disk/du isolator.",
                disk_enforced),
      duration_flag("container-disk-watch-interval", "Interval between disk usage checks.",
                    disk_interval, {milliseconds(1), days(1)}),
      text_flag({.name = "seccomp-config-dir",
                 .value = "DIR",
                 .help = "Folder with seccomp profiles, in Docker's format.",
                 .standard = "none"},
                seccomp_folder),
      text_flag({.name = "seccomp-profile-name",
                 .value = "NAME",
                 .help = "Seccomp profile for tasks that do not specify one. Needs "
                         "--isolation=linux/seccomp, or Docker.",
                 .standard = "none"},
                seccomp_profile),
  };
}

}  // namespace

Result<void> check_default_container(const Daemon::Options& options) {
  if (options.default_container_json.empty()) return {};
  const JsonOfFlag json{.text = options.default_container_json, .flag = "--default-container-info"};
  const auto warnings = api::fields::check_default_container(json.text, options.containerizers);
  if (!warnings) return refuse(json.describe(warnings.error().message));
  warn_of(json, *warnings);
  return {};
}

OptionFlags container_options() {
  return in_group("Containers", joined({container_flags(), namespace_flags(), perf_flags(),
                                        image_flags(), named_volume_options(), gpu_flags(),
                                        container_network_options(), secret_options()}));
}

}  // namespace meseta::cli
