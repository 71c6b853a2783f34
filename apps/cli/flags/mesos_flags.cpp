#include "cli/flags/mesos_flags.hpp"

#include <algorithm>
#include <boost/algorithm/string/replace.hpp>

namespace meseta::cli {

namespace {

using Words = std::string_view;

constexpr MesosFlag applied(Words name, Words remark = {}, Words usual = {}) {
  return {name, MesosFlag::Fate::Applied, remark, usual, {}};
}
constexpr MesosFlag renamed(Words name, Words target, Words remark = {}, Words usual = {}) {
  return {name, MesosFlag::Fate::Applied, remark, usual, target};
}
constexpr MesosFlag ignored(Words name, Words instead, Words usual = {}) {
  return {name, MesosFlag::Fate::Ignored, instead, usual, {}};
}
constexpr MesosFlag rejected(Words name, Words why, Words usual = {}) {
  return {name, MesosFlag::Fate::Refused, why, usual, {}};
}

// Formatting is turned off so that each flag stays on one line.
// clang-format off
constexpr Words kOwnElection = "modules cannot elect or find the leader; use --store on the masters, and give its URL in --master";
constexpr Words kNoSaslModules = "v0 schedulers use CRAM-MD5, and all other clients use HTTP authentication; use --credentials or --http-authenticators";
constexpr Words kRegistry = "the registry is in the store given by --zk, or else in a SQLite file in --work-dir";
constexpr Words kOnePolicy = "one policy orders both roles and frameworks";
constexpr Words kRetries = "authentication is part of registration; use --registration-backoff-factor";
constexpr Words kAppc = "appc images are not pulled; unpack them into --images-dir";
constexpr Words kOldPuller = "each image registry specifies its own authentication server; use --docker-registry and --docker-config";
constexpr Words kNoProviders = "there are no resource providers and no CSI; use --resources, and host volumes";
constexpr Words kNoNetCls = "there is no cgroups/net_cls isolator; network/port_mapping limits and counts traffic";
constexpr Words kAllStatistics = "network/port_mapping always reports all statistics in /monitor/statistics";
constexpr Words kCapabilityIsolator = "needs the linux/capabilities isolator";
constexpr Words kNoSystemd = "tasks stay in the agent's service; use KillMode=process and Delegate=yes, as meseta-agent.service does";
constexpr Words kOwnTokenKey = "each agent generates its own key in --work-dir";
constexpr Words kNoXfs = "there is no disk/xfs isolator; use disk/du with --enforce-container-disk-quota";
constexpr Words kNoFlows = "containers share one queue; use --egress-rate-limit-per-container";
constexpr Words kFoundCgroups = "cgroup mount points are detected automatically; use --isolation and --cgroups-root";

constexpr MesosFlag kCommonFlags[]{
    applied("acls"),
    applied("advertise_ip"),
    applied("advertise_port"),
    applied("authenticate_http_readonly"),
    applied("authenticate_http_readwrite"),
    applied("domain"),
    ignored("external_log_file", "only the log in --log-dir is served over HTTP"),
    rejected("firewall_rules", "endpoint rules are not supported, so all endpoints would be open; get_endpoints in --acls can restrict some of them"),
    applied("hooks", "modules must be built for Meseta"),
    applied("hostname"),
    ignored("hostname_lookup", "names are not looked up; use --hostname"),
    applied("http_authenticators", "modules must be built for Meseta", "basic"),
    ignored("initialize_driver_logging", "it applies only to the Mesos drivers"),
    applied("ip", "the default is 0.0.0.0, as in Mesos"),
    renamed("ip_discovery_command", "ip", "the shell runs the command at startup"),
    applied("log_dir"),
    ignored("logbufsecs", "each line is written immediately; use --logging-level to write less", "0"),
    applied("logging_level"),
    rejected("master_detector", kOwnElection),
    ignored("memory_profiling", "there is no /memory-profiler; use a profiler such as heaptrack", "false"),
    applied("modules", "modules must be built for Meseta"),
    applied("modules_dir", "modules must be built for Meseta"),
    applied("port"),
    ignored("quiet", "use --logging-level error", "false"),
    applied("work_dir", "Mesos files in this folder are neither read nor changed"),
};

constexpr MesosFlag kMasterFlags[]{
    applied("agent_ping_timeout"),
    applied("agent_removal_rate_limit"),
    applied("agent_reregister_timeout"),
    applied("allocation_interval"),
    renamed("allocator", "allocation-policy", "modules must be built for Meseta", "HierarchicalDRF"),
    renamed("authenticate", "authenticate-frameworks", "it applies to the v0 protocol and to the HTTP API"),
    applied("authenticate_agents"),
    applied("authenticate_frameworks", "it applies to the v0 protocol and to the HTTP API"),
    renamed("authenticate_http", "authenticate-http-readwrite"),
    renamed("authenticate_http_frameworks", "authenticate-frameworks", "it applies to the v0 protocol, too"),
    applied("authentication_v0_timeout"),
    rejected("authenticators", kNoSaslModules, "crammd5"),
    renamed("authorizers", "authorizer", "a module is consulted in addition to --acls, not instead of it", "local"), applied("cluster"),
    applied("credentials", "only the JSON format is supported"),
    applied("fair_sharing_excluded_resource_names"),
    applied("filter_gpu_resources"),
    renamed("framework_sorter", "allocation-policy", kOnePolicy),
    renamed("http_framework_authenticators", "http-authenticators", "they apply to all clients", "basic"),
    ignored("log_auto_initialize", kRegistry),
    rejected("master_contender", kOwnElection),
    applied("max_agent_ping_timeouts"),
    applied("max_completed_frameworks"),
    applied("max_completed_tasks_per_framework"),
    applied("max_executors_per_agent"),
    applied("max_operator_event_stream_subscribers"),
    ignored("max_unreachable_tasks_per_framework", "the limit is fixed at 1,000 for each framework"),
    applied("min_allocatable_resources"),
    applied("offer_constraints_re2_max_mem"),
    applied("offer_constraints_re2_max_program_size"),
    applied("offer_timeout"),
    ignored("publish_per_framework_metrics", "/metrics/snapshot always includes these metrics", "true"),
    applied("quorum", "a value above 1 requires --zk or --store, which replicates the registry", "1"),
    applied("rate_limits"),
    applied("recovery_agent_removal_limit"),
    ignored("registry", kRegistry),
    ignored("registry_fetch_timeout", kRegistry),
    ignored("registry_gc_interval", "old agents are removed by count, not by age; use --registry-max-agent-count"),
    ignored("registry_max_agent_age", "old agents are removed by count, not by age; use --registry-max-agent-count"),
    applied("registry_max_agent_count"),
    ignored("registry_store_timeout", "a leader that cannot write is replaced; see --session-timeout and --leader-timeout"),
    ignored("registry_strict", "agents with a different cluster id are refused; see --cluster-id"),
    applied("require_agent_domain"),
    renamed("role_sorter", "allocation-policy", kOnePolicy),
    applied("roles"),
    rejected("root_submissions", "tasks could run as root; use run_tasks in --acls", "true"),
    renamed("user_sorter", "allocation-policy", kOnePolicy),
    applied("webui_dir"),
    applied("weights"),
    applied("whitelist", {}, "*"),
    applied("zk", "an alias for --store; with --quorum=1, a master that has a registry in --work-dir keeps using it"),
    applied("zk_session_timeout", "an alias for --session-timeout"),
};

constexpr MesosFlag kAgentFlags[]{
    ignored("agent_features", "all agents have the same features; frameworks select features through their capabilities"),
    ignored("agent_subsystems", "the agent gets no cgroups for accounting; use systemd's accounting"),
    renamed("allowed_capabilities", "effective-capabilities", kCapabilityIsolator),
    rejected("allowed_devices", "cgroups/devices allows only its built-in list of devices; omit that isolator"),
    ignored("appc_simple_discovery_uri_prefix", kAppc),
    ignored("appc_store_dir", kAppc),
    applied("attributes"),
    applied("authenticate_http_executors"),
    rejected("authenticatee", "agents use HTTP authentication, not SASL; use --credential", "crammd5"),
    ignored("authentication_backoff_factor", kRetries),
    ignored("authentication_timeout_max", kRetries),
    ignored("authentication_timeout_min", kRetries),
    applied("authorizer", "a module is consulted in addition to --acls, not instead of it", "local"),
    applied("bounding_capabilities", kCapabilityIsolator),
    ignored("cgroups_cpu_enable_pids_and_tids_count", "use the cgroups/pids isolator to count processes and threads"),
    ignored("cgroups_destroy_timeout", "the timeout is fixed; container_failed is logged if a cgroup cannot be removed"),
    applied("cgroups_enable_cfs"),
    ignored("cgroups_hierarchy", kFoundCgroups),
    applied("cgroups_limit_swap"),
    rejected("cgroups_net_cls_primary_handle", kNoNetCls),
    rejected("cgroups_net_cls_secondary_handles", kNoNetCls),
    applied("cgroups_root", "the default is meseta"),
    ignored("cgroups_subsystems", kFoundCgroups),
    applied("check_agent_port_range_only"),
    ignored("checkpoint", "each framework decides with its checkpoint field", "true"),
    applied("container_disk_watch_interval"),
    ignored("container_logger", "output goes to the sandbox; use --max-stdout-size and --max-stderr-size"),
    applied("container_ports_isolated_range"),
    applied("container_ports_watch_interval"),
    rejected("containerizer_path", "there is no external containerizer; use a module in --containerizers"),
    applied("containerizers"),
    applied("credential", "only the JSON format is supported"),
    rejected("csi_plugin_config_dir", kNoProviders),
    applied("default_container_dns"),
    rejected("default_container_image", "there is no external containerizer; use --default-container-info"),
    applied("default_container_info"),
    ignored("default_container_shm_size", "use linux_info.shm_size in --default-container-info"),
    applied("default_role"),
    rejected("disallow_sharing_agent_ipc_namespace", "tasks could still ask to share it; leave this out if you trust your frameworks", "false"),
    applied("disallow_sharing_agent_pid_namespace"),
    rejected("disk_profile_adaptor", kNoProviders),
    applied("disk_watch_interval"),
    ignored("docker", "the agent talks to the Docker engine directly; use --docker-socket"),
    ignored("docker_auth_server", kOldPuller),
    ignored("docker_auth_server_port", kOldPuller),
    applied("docker_config"),
    rejected("docker_ignore_runtime", "the image's entrypoint, environment and working folder would still apply; set them in the task", "false"),
    applied("docker_kill_orphans"),
    renamed("docker_local_archives_dir", "images-dir"),
    ignored("docker_mesos_image", "meseta-docker runs beside the agent; keep it alive as meseta-agent.service does"),
    ignored("docker_puller", "images are taken from --images-dir, or else from --docker-registry"),
    ignored("docker_puller_timeout", "killing the task cancels its pull"),
    applied("docker_registry", "an absolute path sets --images-dir"),
    rejected("docker_registry_port", "images would come from another port; use --docker-registry HOST:PORT", "443"),
    ignored("docker_remove_delay", "containers are removed when they exit; their output stays in the sandbox"),
    renamed("docker_sandbox_directory", "sandbox-directory"),
    applied("docker_socket"),
    ignored("docker_stop_timeout", "use the task's kill_policy"),
    applied("docker_store_dir"),
    ignored("docker_volume_checkpoint_dir", "the mounts of volume plugins are recorded in --work-dir"),
    applied("docker_volume_chown"),
    applied("domain_socket_location", "by default it serves all APIs, and only to the agent's user"),
    applied("effective_capabilities", kCapabilityIsolator),
    ignored("egress_flow_classifier_parent", kNoFlows),
    applied("egress_rate_limit_per_container"),
    ignored("egress_unique_flow_per_container", kNoFlows, "false"),
    applied("enforce_container_disk_quota"),
    applied("enforce_container_ports"),
    applied("ephemeral_ports_per_container"),
    applied("eth0_name"),
    applied("executor_environment_variables"),
    applied("executor_registration_timeout"),
    ignored("executor_reregistration_retry_interval", "v0 executors are asked to reconnect every 2 s, and other executors reconnect on their own; use --executor-reregistration-timeout"),
    applied("executor_reregistration_timeout"),
    ignored("executor_secret_key", kOwnTokenKey),
    applied("executor_shutdown_grace_period"),
    applied("fetcher_cache_dir"),
    applied("fetcher_cache_size"),
    ignored("fetcher_stall_timeout", "the timeout is fixed; killing the task cancels its downloads"),
    applied("frameworks_home"),
    applied("gc_delay"),
    applied("gc_disk_headroom"),
    ignored("gc_non_executor_container_sandboxes", "sandboxes of a group's ended tasks are removed anyway; see --gc-delay"),
    applied("hadoop_home"),
    rejected("host_path_volume_force_creation", "the mesos containerizer does not create host paths; create them in advance"),
    ignored("http_command_executor", "commands need no executor"),
    applied("http_credentials"),
    applied("http_executor_domain_sockets"),
    ignored("http_heartbeat_interval", "the interval is fixed; executors need no configuration"),
    ignored("image_gc_config", "unused layers are removed when the disk fills; use --gc-disk-headroom"),
    ignored("image_providers", "an agent that runs as root needs no flag to run images"),
    ignored("image_provisioner_backend", "the mesos containerizer uses overlayfs; pulled layers are kept in --docker-store-dir", "overlay"),
    applied("ip6"),
    renamed("ip6_discovery_command", "ip6", "the shell runs the command at startup"),
    applied("isolation", "names such as posix/cpu are dropped, because all containers have these features; an isolator that Meseta lacks is refused"),
    ignored("jwt_secret_key", kOwnTokenKey),
    ignored("launcher", "the mesos containerizer always uses meseta-init; use --isolation"),
    ignored("launcher_dir", "meseta-init and the other programs are in the same folder as meseta"),
    ignored("lo_name", "the loopback device is always lo; see --eth0-name", "lo"),
    applied("master"),
    applied("max_completed_executors_per_framework"),
    applied("network_cni_config_dir"),
    ignored("network_cni_metrics", "/monitor/statistics always includes these metrics", "true"),
    applied("network_cni_plugins_dir"),
    ignored("network_cni_root_dir_persist", "networks are recorded in /run/meseta/networks until a reboot"),
    ignored("network_enable_snmp_statistics", kAllStatistics, "true"),
    ignored("network_enable_socket_statistics", kAllStatistics, "true"),
    ignored("network_enable_socket_statistics_details", kAllStatistics, "true"),
    ignored("network_enable_socket_statistics_summary", kAllStatistics, "true"),
    renamed("nvidia_gpu_devices", "gpu-devices", "the GPUs must be listed in a CDI file"),
    applied("oversubscribed_resources_interval"),
    applied("perf_duration"),
    applied("perf_events"),
    applied("perf_interval"),
    applied("qos_controller", "modules must be built for Meseta"),
    applied("qos_correction_interval_min", "0ns, the Mesos default, selects Meseta's default", "0ns"),
    ignored("reconfiguration_policy", "an agent can restart with any --resources and --attributes"),
    applied("recover"),
    applied("recovery_timeout"),
    applied("registration_backoff_factor"),
    applied("resource_estimator", "modules must be built for Meseta"),
    ignored("resource_monitoring_interval", "containers are measured when /monitor/statistics is read"),
    rejected("resource_provider_config_dir", kNoProviders),
    applied("resources"),
    ignored("revocable_cpu_low_priority", "cgroups/cpu always gives revocable CPUs a low weight", "true"),
    ignored("runtime_dir", "tasks are recorded in --work-dir, and networks in /run/meseta"),
    applied("sandbox_directory", "it applies to Docker containers"),
    applied("seccomp_config_dir"),
    applied("seccomp_profile_name"),
    applied("secret_resolver", "modules must be built for Meseta"),
    applied("strict"),
    rejected("switch_user", "tasks would still switch users; have frameworks specify the agent's user", "true"),
    ignored("systemd_enable_support", kNoSystemd),
    ignored("systemd_runtime_directory", kNoSystemd),
    ignored("volume_gid_range", "PARENT volumes can be used by all tasks of a group; no range is needed"),
    ignored("xfs_kill_containers", kNoXfs, "false"),
    ignored("xfs_project_range", kNoXfs),
    ignored("zk_session_timeout", "an agent has no node in ZooKeeper; use --master-silence-timeout"),
};
// clang-format on

}  // namespace

std::string MesosFlag::meseta_name() const {
  return boost::replace_all_copy(std::string(target.empty() ? name : target), "_", "-");
}

std::span<const MesosFlag> common_mesos_flags() { return kCommonFlags; }

std::span<const MesosFlag> own_mesos_flags(MesosDaemon daemon) {
  if (daemon == MesosDaemon::Master) return kMasterFlags;
  return kAgentFlags;
}

const MesosFlag* find_mesos_flag(MesosDaemon daemon, std::string name) {
  std::replace(name.begin(), name.end(), '-', '_');
  boost::replace_first(name, "slave", "agent");
  for (const std::span<const MesosFlag> table : {common_mesos_flags(), own_mesos_flags(daemon)}) {
    const auto found = std::find_if(table.begin(), table.end(),
                                    [&](const MesosFlag& flag) { return flag.name == name; });
    if (found != table.end()) return &*found;
  }
  return nullptr;
}

}  // namespace meseta::cli
