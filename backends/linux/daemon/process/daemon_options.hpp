// DaemonOptions are all options of a daemon. Flags set most of them.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "backends/linux/containers/common/sandbox.hpp"
#include "backends/linux/containers/containerizers/containerizers.hpp"
#include "backends/linux/containers/launcher/host_launcher.hpp"
#include "backends/linux/containers/launcher/sandbox_gc.hpp"
#include "backends/linux/daemon/libprocess/v0_options.hpp"
#include "backends/linux/daemon/log/event_log.hpp"
#include "backends/linux/daemon/pages/listed_roles.hpp"
#include "backends/linux/daemon/process/oversubscription.hpp"
#include "backends/linux/daemon/process/whitelist_watch.hpp"
#include "backends/linux/io/coordination/coordinator.hpp"
#include "backends/linux/io/net/security.hpp"
#include "engine/agent/agent.hpp"
#include "engine/master/master.hpp"
#include "modules/hook.hpp"
#include "services/network/network_messages.hpp"
#include "text/re2_matchers.hpp"

namespace meseta {

struct DaemonOptions {
  std::string work;  // The folder of the state. Created if necessary.
  std::string init;  // The path of meseta-init.
  std::string ip = "127.0.0.1";
  std::uint16_t port = 5050;  // 0: chosen by the kernel.
  std::string socket_file;    // Also listens there, see socket_file.hpp; empty: does not.
  std::string hostname;       // For others; empty: that of this computer.
  std::uint32_t connections_max = 20'000;  // Fewer if the process cannot open so many files.
  Security security;

  std::string master;    // Addresses of the remote masters; empty: the master is here.
  bool standby = false;  // The master here waits while another leads in the same folder.
  Duration leader_timeout = seconds(10);  // With `standby`: a leader that hangs is replaced.
  StoreAccess store;                      // Without servers: election and registry are in `work`.
  std::string cluster;                    // The name of the cluster, for the master here.
  ClusterId cluster_id;                   // Unknown: the stored one, or a new one.
  std::string webui_dir;                  // Files of the web page; empty: the embedded ones.
  Duration heartbeat_interval = seconds(15);      // On the streams of frameworks and operators.
  Duration event_stream_timeout = seconds(30);    // For an operator that does not read its events.
  Duration master_silence_timeout = seconds(30);  // Then agents leave a remote master.
  // Ends an upgrade: with `standby` the registry else keeps the format of an earlier release.
  bool upgrade_registry = false;
  MasterOptions policy;     // Of the master here.
  ReadWhitelist whitelist;  // Later versions of the policy's whitelist; empty: it never changes.
  Re2Matchers::Options regexes;        // Limits of the expressions that frameworks send.
  std::vector<Component*> frameworks;  // In this process. They must outlive run().

  std::uint32_t agents = 1;  // In this process. The fields below hold for each of them.
  bool strict = true;        // An agent with damaged records does not start.
  Duration recovery_timeout = minutes(15);  // So long tasks go on without their agent.
  Resources resources;                      // Empty: an equal part of this computer.
  std::string default_role = "*";           // Detected resources are reserved for it; `*`: not.
  Attributes attributes;
  Text domain;                           // `region/zone`; empty: unknown.
  AgentOptions agent;                    // Its `info` is made of the other fields.
  std::vector<Ref<AgentInfo>> infos;     // One for each agent, if they differ.
  std::string containerizers = "mesos";  // See containerizers/containerizers.hpp.
  std::string isolation;                 // See containerizers/isolation.hpp; empty: none.
  IsolationOptions containers;
  SandboxOptions sandboxes;
  SandboxGc::Options sandbox_gc;
  std::int64_t disk_reserve_bytes = 32U << 20U;  // For the master, and for all agents together.
  DockerOptions docker;
  MakeLauncher launcher;  // Replaces the containerizers.
  OversubscriptionOptions oversubscription;

  std::shared_ptr<Hook> hook;  // Of the master and the agents here, or null.

  LogLevel log_level = LogLevel::Off;
  std::map<std::string, std::string> flags;  // Shown on the page /flags.
  std::string default_container_json;        // Of `containers.otherwise`; empty: none.

  // Where others reach this daemon, if something forwards their connections.
  std::string advertise_ip;          // Empty: at `ip`.
  std::uint16_t advertise_port = 0;  // 0: at `port`.

  std::string secrets_key;  // A file, see namespaces/secrets_key.hpp. Empty: one in `work`.
  Duration services_drain_timeout = minutes(5);  // So long a drain spares instances of namespaces.

  std::string usage_dir;  // Where the master records its tasks. Empty: it does not.
  std::int64_t usage_bytes_max = 256U << 20U;
  std::uint32_t usage_queue_max = 200'000;  // Events that wait for the disk.

  V0Options v0;
  std::string java_library;  // libmesos.so, for MESOS_NATIVE_JAVA_LIBRARY of tasks. Empty: none.

  std::uint32_t subscribers_max = 256;            // Of the events of the operator API.
  std::uint32_t completed_executors_max = 1'000;  // Of each framework, in /state of an agent.
  ListedRoles roles;
  std::string ip6;  // Agents report this address for tasks in their network. Empty: there is none.

  services::NetworkTerms private_network;  // Of the master here.

  // If true, `socket_file` is open to all users and serves only executors. See executor_socket.hpp.
  bool executor_socket = false;
};

}  // namespace meseta
