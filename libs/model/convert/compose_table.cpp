#include "model/convert/compose_table.hpp"

#include <algorithm>
#include <array>
#include <map>

#include "engine/base/check.hpp"
#include "model/convert/service_draft.hpp"

namespace meseta::convert {

namespace {

using Case = ComposeCase;
using Meaning = ComposeMeaning;

constexpr ComposeRow same(std::string_view keys, std::string_view text) {
  return {.keys = keys, .text = text};
}

constexpr ComposeRow same_minor(std::string_view keys, std::string_view text) {
  return {.keys = keys, .text = text, .is_minor = true};
}

constexpr ComposeRow differs_if_false(std::string_view keys, std::string_view text) {
  return {.keys = keys, .meaning = Meaning::Differs, .text = text, .if_false = true};
}

constexpr ComposeRow by_default(std::string_view topic, Meaning meaning, std::string_view text) {
  return {.meaning = meaning, .text = text, .when = topic};
}

constexpr ComposeRow kContainerOfKeys = same("", "");

constexpr auto kComposeRows = std::to_array<ComposeRow>({
    by_default("exit", Meaning::Same,
               "Without `restart`, a service that exits with status 0 is not restarted."),
    by_default("health", Meaning::Same,
               "The image's `HEALTHCHECK` applies, but never kills an instance."),
    by_default("updates", Meaning::Same, "The old instance stops first."),
    by_default("restarts", Meaning::Differs, "A service that fails is always restarted."),
    by_default("privileges", Meaning::Differs,
               "`sudo` grants no privileges. `MKNOD` and `NET_RAW`, which BusyBox's `ping` needs, "
               "must be in `cap_add`. Programs in a `tmpfs` can be executed."),
    by_default("names", Meaning::Differs,
               "Service names are listed only in `/etc/hosts`, and resolve to healthy instances. "
               "`PROJECT-db-1` and `db.NETWORK` exist only if a variable or a command in the "
               "project mentions them."),
    by_default("ports", Meaning::Differs,
               "Published ports are open on every machine, for IPv4. They hide the client's "
               "address unless `mode: host` is set."),
    by_default("volumes", Meaning::Differs,
               "A service's [volumes](#volumes) get 1GB and are stored on one machine. An image's "
               "`VOLUME` lasts only as long as the instance. Absolute paths refer to [the agents' "
               "file systems](#paths-of-agents). Secrets and configs are copies. A `subpath` must "
               "be a folder."),
    by_default(
        "resources", Meaning::Differs,
        "An instance reserves as much as its limits, or 0.1 CPUs and 128MB if it has no limits."),
    by_default("runtime", Meaning::Differs,
               "Without Docker, `/dev/shm`, process 1 and "
               "[more](images.md#differences-from-docker-run) differ."),

    same("image command entrypoint working_dir environment shm_size tmpfs read_only pids_limit "
         "devices.{source,target,permissions} hostname extra_hosts dns dns_search sysctls init "
         "stop_signal depends_on.*.condition",
         "the same keys"),
    same("user ulimits.*.{soft,hard} cap_add cap_drop security_opt dns_opt",
         "`image_user`, `rlimits`, `capabilities`, `dropped_capabilities`, `no_new_privileges`, "
         "`dns_options`"),
    same("networks.*.aliases links network_mode /networks.*.{name,driver,internal,external.name} "
         "ports.{target,published,host_ip,protocol,mode}",
         "`networks`, `aliases`, `network`, `publish`"),
    same("volumes.{type,source,target,read_only} volumes.{volume.subpath,tmpfs.size} "
         "/volumes.*.name",
         "`data`, `mounts`, `volumes`, `subpaths`"),
    same("secrets.{source,target} configs.{source,target} /secrets.*.file /configs.*.file",
         "`secret_files`, `mounts`"),
    same("cpus cpu_quota cpu_period mem_limit deploy.resources.limits.{cpus,memory,pids} scale "
         "deploy.{replicas,mode}",
         "`cpu_limit`, `memory_limit`, `pids_limit`, `instances`"),
    same("gpus.{count,capabilities,driver} "
         "deploy.resources.reservations.devices.{count,capabilities,driver}",
         "`resources`, `all_gpus`"),
    same_minor("healthcheck healthcheck.{test,disable,interval,timeout} "
               "healthcheck.{retries,start_period,start_interval} restart "
               "deploy.restart_policy.{condition,delay,max_attempts} stop_grace_period",
               "`health`, `restart`, `backoff`, `retries`, `stop_grace`"),
    same_minor("container_name mem_reservation deploy.resources.reservations.{cpus,memory} "
               "deploy.placement.{constraints,preferences.spread,max_replicas_per_node} "
               "deploy.update_config.{parallelism,delay,monitor,failure_action,order}",
               "`aliases`, `resources`, `constraints`, `spread`, `update`; node labels are agent "
               "attributes"),
    same("/name /include.{path,env_file,project_directory} extends.{service,file} profiles "
         "env_file.{path,format,required}",
         "resolved first"),
    {"/version attach develop expose credential_spec isolation cpu_count cpu_percent "
     "ports.{name,app_protocol} volumes.consistency /networks.*.attachable /secrets.*.name "
     "/configs.*.name",
     Meaning::NoEffect, "nothing"},

    {"/services", Meaning::Differs, "is renamed to {NAME}", Case::Renamed, "with `_` or capitals"},
    {"healthcheck restart", Meaning::Differs,
     "the master ignores the HEALTHCHECK of images, and restarts services that exit with 0",
     Case::OlderMaster, "with older masters"},
    {"build", Meaning::Differs, "left out: the image must already be in its registry"},
    {"platform pull_policy pull_refresh_after", Meaning::Differs,
     "left out: agents pull the image for their own platform, and `up --pull` controls when"},
    {"entrypoint", Meaning::Differs, "the image's entry point still runs",
     Case::ImageEntrypointIsKept, "empty, without `command`"},
    {"tty stdin_open", Meaning::Differs,
     "left out: there is no terminal or input, so a shell exits at once"},
    {"labels label_file annotations deploy.labels volumes.volume.labels /networks.*.labels "
     "/volumes.*.labels /secrets.*.labels /configs.*.labels",
     Meaning::Differs, "left out: no program can read these labels"},
    {"logging", Meaning::Differs, "left out: the output goes to `meseta logs`"},
    {"pre_stop", Meaning::Differs, "left out: the program only gets its stop signal"},
    {"cpu_shares cpu_rt_period cpu_rt_runtime mem_swappiness oom_kill_disable oom_score_adj",
     Meaning::Differs, "left out: the program has no special CPU or memory priority"},
    {"deploy.{endpoint_mode,rollback_config,restart_policy.window} "
     "deploy.update_config.max_failure_ratio deploy.resources.reservations.generic_resources",
     Meaning::Differs, "left out, as Compose does without Swarm"},
    {"restart", Meaning::Differs, "the service is still restarted after every failure",
     Case::RestartsAfterFailure, "`no`, or with a count"},
    {"restart", Meaning::Differs, "left out: a job is repeated only `max_attempts` times",
     Case::JobIsNotRepeated, "on a job"},
    {"healthcheck.test", Meaning::Differs,
     "an instance that fails this check is replaced; without `start_period`, an instance has one "
     "minute to start",
     Case::CheckReplaces},
    {"healthcheck.start_interval", Meaning::Differs, "left out: `interval` applies from the start",
     Case::CheckHasOneInterval, "with `test`"},
    {"depends_on", Meaning::Differs, "waits until {SERVICE} is healthy, not just started",
     Case::WaitsForHealth, "on a service with `test`"},
    {"depends_on", Meaning::Differs, "left out: the health check of {SERVICE} needs this service",
     Case::CheckNeedsDependent, "in a cycle"},
    {"depends_on", Meaning::Differs, "waits until the job {SERVICE} has finished",
     Case::WaitsForJob, "on a job"},
    {"depends_on.*.condition", Meaning::Differs,
     "the dependency becomes a job, which runs once per version, not on every `up`",
     Case::BecomesJob, "awaiting completion"},
    {"depends_on.*.restart", Meaning::Differs,
     "left out: the service keeps running when its dependency is updated"},
    differs_if_false("depends_on.*.required",
                     "the service keeps waiting even if its dependency fails"),
    {"networks.*.aliases", Meaning::Differs,
     "{NAME} resolves only to the first service with that name", Case::NameIsTaken, "used twice"},
    {"/networks.*.external", Meaning::Differs,
     "is shared only between projects that have the same owner or that list each other in "
     "`x-meseta.shared_with`. To block outgoing traffic, write `internal: true` in this file too",
     Case::ExternalNetwork},
    {"network_mode", Meaning::Differs,
     "the service can reach only those services in the project that also use this mode",
     Case::DefaultBridge, "`bridge`"},
    {"domainname mac_address networks.*.{ipv4_address,ipv6_address,link_local_ips,mac_address} "
     "networks.*.{interface_name,driver_opts,priority,gw_priority} "
     "/networks.*.{ipam,driver_opts,enable_ipv6}",
     Meaning::Differs,
     "left out: an instance has one interface, with an arbitrary IPv4 address and no domain name"},
    differs_if_false("/networks.*.enable_ipv4", "the network has only IPv4"),
    {"ports", Meaning::Differs, "is not published, as it specifies no host port",
     Case::PortIsNotPublished},
    {"volumes", Meaning::Differs,
     "is mounted as a read-only copy, unless it already exists as a volume in the cluster",
     Case::FilesAreCopied, "with local files"},
    {"volumes", Meaning::Differs,
     "{PATH} has no files on this machine, so it becomes a folder in a volume",
     Case::FolderBecomesVolume},
    {"volumes", Meaning::Differs,
     "is a path on the agents; {./PATH} would be uploaded or become a volume", Case::HostPath,
     "absolute, in the project"},
    {"volumes", Meaning::Differs,
     "left out: the volume has no name, so its files are lost whenever an instance is replaced",
     Case::AnonymousVolume},
    {"volumes", Meaning::Differs,
     "no service writes to this volume, so the image's files are used, unless the project already "
     "has this volume",
     Case::UnwrittenVolume},
    {"volumes", Meaning::Differs, "each replica has a volume of its own",
     Case::VolumeForEachReplica, "with replicas"},
    {"volumes.volume.nocopy", Meaning::Differs, "left out: a new volume gets the image's files"},
    {"volumes.bind.selinux", Meaning::Differs, "left out: SELinux may deny access"},
    differs_if_false("volumes.bind.create_host_path", "a missing folder is created"),
    {"tmpfs", Meaning::Differs, "{OPTION} is left out: the folder belongs to root",
     Case::TmpfsOwner},
    {"secrets.{uid,gid,mode} configs.{uid,gid,mode}", Meaning::Differs,
     "left out, as Compose does for files: all users can read the file"},

    {"cpuset blkio_config memswap_limit storage_opt cgroup_parent volumes.tmpfs.mode "
     "volumes.bind.recursive",
     Meaning::NotEnforced, "the container runs without this restriction"},
    {"tmpfs", Meaning::NotEnforced, "despite {OPTION}, all users can write and run programs there",
     Case::TmpfsRestriction},
    {"devices.permissions", Meaning::NotEnforced, "the container has more access to the device",
     Case::DevicePermissions, "without `r`"},
    {"ipc", Meaning::NotEnforced, "without Docker, System V objects are the machine's",
     Case::PrivateIpc, "`private`"},
    {"security_opt", Meaning::NotEnforced, "the container has the usual profile",
     Case::SecurityProfile, "with a profile"},
    {"/networks.*.driver_opts", Meaning::NotEnforced, "the option blocks no traffic",
     Case::ClosedByDriver, "that isolate"},
    {"networks", Meaning::NotEnforced,
     "all services reach each other and the outside, and no other project", Case::OneNetwork,
     "with older masters or no private network"},

    {"volumes use_api_socket", Meaning::MayNotWork,
     "Docker's socket shows no labels and only one machine; a proxy cannot find routes there, "
     "see docs/services/front_proxy.md",
     Case::DockerSocket, "`docker.sock`"},
    {"labels", Meaning::MayNotWork,
     "no proxy can read these routes; see docs/services/front_proxy.md", Case::RoutesByLabels,
     "of Traefik or Caddy"},
    {"pid ipc uts userns_mode cgroup runtime group_add device_cgroup_rules external_links "
     "volumes.bind.propagation",
     Meaning::MayNotWork, "the container is isolated as usual, and lacks this access"},
    {"security_opt", Meaning::MayNotWork, "the container stays confined", Case::Unconfined,
     "`unconfined`"},
    {"pre_start post_start provider models /models", Meaning::MayNotWork,
     "nothing runs or provides this"},
    {"gpus.{device_ids,options} deploy.resources.reservations.devices.{device_ids,options}",
     Meaning::MayNotWork, "GPUs are given only by `count`"},
    {"links", Meaning::MayNotWork,
     "{NAME} is the name of another service already; choose another alias", Case::LinkIsTaken,
     "with a used alias"},
    {"environment command", Meaning::MayNotWork, "{NAME} leads nowhere; use the service's name",
     Case::NameOfReplica, "naming one replica"},
    {"/networks.*.driver", Meaning::MayNotWork,
     "the service has no address in the machine's network; publish its ports",
     Case::OtherNetworkDriver, "such as `macvlan`"},
    {"/volumes.*.driver /secrets.*.{driver,driver_opts,template_driver} /configs.*.template_driver",
     Meaning::MayNotWork, "no driver provides the files"},
    {"volumes.type volumes.image", Meaning::MayNotWork, "nothing is mounted there",
     Case::OtherMount, "such as `image`"},
    {"volumes", Meaning::MayNotWork, "the folder is read-only; give the volume a name",
     Case::AnonymousVolumeIsReadOnly, "without a name, with `read_only`"},

    {"build", Meaning::Refused,
     "Meseta does not build images; run `{COMMANDS}`, and add `image: {IMAGE}`", Case::NoImage,
     "without `image`"},
    {"command entrypoint", Meaning::Refused, "the command is too long; mount the script as a file",
     Case::CommandTooLong, "above 128KB"},
    {"privileged", Meaning::Refused,
     "there is no such key; name what it needs in cap_add and devices"},
    {"network_mode", Meaning::Refused,
     "expected host or bridge; programs that share a network can be `sidecars`",
     Case::SharedNetworkStack},
    {"ports", Meaning::Refused,
     "a port can be published only on all addresses or on 127.0.0.1; choose one of these",
     Case::PortAddress},
    {"ports", Meaning::Refused, "expected a range of at most 100 ports", Case::PortRange},
    {"networks.*.ipv4_address", Meaning::Refused,
     "fixed addresses are not supported; use the name {NAME} instead", Case::FixedAddress,
     "that others use"},
    {"healthcheck", Meaning::Refused,
     "the service's name resolves only to healthy instances; check localhost instead",
     Case::ChecksOwnName, "of replicas"},
    {"volumes", Meaning::Refused,
     "service names are in /etc/hosts, and there is no DNS server at 127.0.0.11; write the names "
     "directly in proxy_pass, without a variable",
     Case::DockerResolver, "with nginx's `resolver`"},
    {"volumes", Meaning::Refused,
     "{PATH} exceeds 250 files or 1MB; put it in the image, or use an absolute path that exists on "
     "every agent",
     Case::TooManyFiles},
    {"volumes", Meaning::Refused,
     "{PATH} has no files; add the files there, or put them in the image", Case::NoFiles,
     "read-only"},
    {"volumes", Meaning::Refused,
     "no service writes to this volume; remove `ro` in the service whose image contains the "
     "volume's files",
     Case::NoWriter, "shared"},
    {"volumes", Meaning::Refused,
     "a volume must belong to a service with a single instance; also mount this volume in such a "
     "service",
     Case::NoKeeper, "of jobs, or shared by replicas"},
    {"volumes", Meaning::Refused,
     "the volume at {PATH} would hide this unnamed volume; give this volume a name",
     Case::HiddenVolume, "without a name"},
    {"volumes_from", Meaning::Refused, "name the volumes in both"},
    {"/volumes.*.{external,driver_opts}", Meaning::Refused,
     "its files are elsewhere; mount them on the agents, and name that absolute path"},
    {"/secrets.*.{environment,external} /configs.*.{content,environment,external}",
     Meaning::Refused, "it has no file; give it one"},
});

std::vector<std::string> paths_in(std::string_view keys) {
  std::vector<std::string> paths;
  for (const std::string& word : split_text(' ', std::string(keys))) {
    const std::size_t brace = word.find('{');
    if (brace == std::string::npos) {
      paths.push_back(word);
      continue;
    }
    for (const std::string& end : split_text(',', word.substr(brace + 1, word.size() - brace - 2)))
      paths.push_back(word.substr(0, brace) + end);
  }
  return paths;
}

// Returns the general row for each path of a key. If a key appears only in rows that have a
// ComposeCase, the first of those rows is used.
std::map<std::string, const ComposeRow*> rows_by_path() {
  std::map<std::string, const ComposeRow*> rows;
  for (const bool of_cases : {false, true}) {
    for (const ComposeRow& row : kComposeRows) {
      if (row.keys.empty() || (row.id != Case::None) != of_cases) continue;
      for (const std::string& path : paths_in(row.keys)) rows.emplace(path, &row);
    }
    for (const auto& [path, row] : std::map(rows)) {
      for (std::size_t dot = path.find('.'); dot != std::string::npos;
           dot = path.find('.', dot + 1))
        rows.emplace(path.substr(0, dot), &kContainerOfKeys);
    }
  }
  return rows;
}

const ComposeRow& row_of_case(Case id) {
  const auto* const row = std::ranges::find(kComposeRows, id, &ComposeRow::id);
  CHECK(row != kComposeRows.end());
  return *row;
}

}  // namespace

std::span<const ComposeRow> compose_rows() { return kComposeRows; }

const ComposeRow* compose_row_of(const std::string& path) {
  static const std::map<std::string, const ComposeRow*> kRows = rows_by_path();
  const auto found = kRows.find(path);
  return found == kRows.end() ? nullptr : found->second;
}

std::string text_of(ComposeCase id, std::initializer_list<std::string> values) {
  std::string text;
  std::string_view rest = row_of_case(id).text;
  for (const std::string& value : values) {
    CHECK(rest.find('}') != std::string_view::npos);
    text += std::string(rest.substr(0, rest.find('{'))) + value;
    rest.remove_prefix(rest.find('}') + 1);
  }
  return text + std::string(rest);
}

void report(ComposeCase id, const ForeignValue& from, std::initializer_list<std::string> values) {
  report_meaning(row_of_case(id).meaning, text_of(id, values), from);
}

void report_as(const std::string& path, const ForeignValue& from) {
  const ComposeRow* const row = compose_row_of(path);
  CHECK(row != nullptr);
  report_meaning(row->meaning, std::string(row->text), from);
}

void report_meaning(ComposeMeaning meaning, const std::string& text, const ForeignValue& from) {
  if (meaning == Meaning::Differs) from.note(text);
  if (meaning == Meaning::NotEnforced) from.warn("is not enforced: " + text);
  if (meaning == Meaning::MayNotWork) from.warn("probably will not work: " + text);
  if (meaning == Meaning::Refused) from.add_problem(text);
}

}  // namespace meseta::convert
