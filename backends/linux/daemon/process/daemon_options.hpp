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
  std::string work;  // The folder that holds the daemon's state. It is created if necessary.
  std::string init;  // The path of meseta-init.
  std::string ip = "127.0.0.1";
  std::uint16_t port = 5050;  // If 0, the kernel chooses the port.
  // The path of a Unix domain socket on which the daemon also listens (socket_file.hpp). If empty,
  // there is no such socket.
  std::string socket_file;
  // The host name that the daemon announces to others. If empty, the name of this computer is used.
  std::string hostname;
  // The maximum number of incoming connections. The actual limit is lower if the process cannot
  // open this many files.
  std::uint32_t connections_max = 20'000;
  Security security;

  // The addresses of the remote masters. If empty, the master runs in this process.
  std::string master;
  // If true, this master waits as a standby while another master leads in the same folder.
  bool standby = false;
  // With `standby`, a leader that hangs for this long is replaced.
  Duration leader_timeout = seconds(10);
  // The ZooKeeper or etcd store. If it has no servers, the election and the registry use `work`.
  StoreAccess store;
  std::string cluster;  // The name of the cluster. It is used by the master in this process.
  // The id of the cluster. If it is not set, the stored id is used, or a new id is generated.
  ClusterId cluster_id;
  // The folder with the files of the web page. If empty, the files in the binary are used.
  std::string webui_dir;
  // The interval between heartbeats on the event streams of frameworks and operators.
  Duration heartbeat_interval = seconds(15);
  // An operator that does not read its event stream for this long is disconnected.
  Duration event_stream_timeout = seconds(30);
  // An agent leaves a remote master that has not answered for this long.
  Duration master_silence_timeout = seconds(30);
  // If true, a registry in the format of an earlier release is converted, which completes an
  // upgrade. With `standby` or a remote store, the registry otherwise keeps its old format.
  bool upgrade_registry = false;
  MasterOptions policy;  // The options of the master in this process.
  // Reads the current agent whitelist, which replaces the whitelist in `policy`. If null, the
  // whitelist never changes.
  ReadWhitelist whitelist;
  Re2Matchers::Options regexes;  // The limits on the regular expressions that frameworks send.
  // The frameworks that run in this process. They must stay alive until Daemon::run() returns.
  std::vector<Component*> frameworks;

  // The number of agents in this process. The fields below apply to each agent.
  std::uint32_t agents = 1;
  bool strict = true;  // If true, an agent whose checkpoint is damaged does not start.
  // How long tasks keep running while their agent is down.
  Duration recovery_timeout = minutes(15);
  // The resources of each agent. If empty, the agents share this computer's resources equally.
  Resources resources;
  // The role for which detected resources are reserved. With `*` they are not reserved.
  std::string default_role = "*";
  Attributes attributes;
  Text domain;  // The fault domain, in the form `region/zone`. Empty if it is unknown.
  // The engine's options for each agent. Their `info` is built from the other fields of this
  // struct.
  AgentOptions agent;
  // One AgentInfo for each agent, if the agents differ from each other. Otherwise empty.
  std::vector<Ref<AgentInfo>> infos;
  std::string containerizers = "mesos";  // See containerizers/containerizers.hpp.
  // The list of isolators (containerizers/isolation.hpp). If empty, none is used.
  std::string isolation;
  IsolationOptions containers;
  SandboxOptions sandboxes;
  SandboxGc::Options sandbox_gc;
  // The disk space that is preallocated so that records can be written on a full disk. The master
  // reserves this much, and all agents together reserve this much again.
  std::int64_t disk_reserve_bytes = 32U << 20U;
  DockerOptions docker;
  // If set, creates the launcher that is used instead of the containerizers.
  MakeLauncher launcher;
  OversubscriptionOptions oversubscription;

  // The hook module for the master and the agents in this process, or null.
  std::shared_ptr<Hook> hook;

  LogLevel log_level = LogLevel::Off;
  std::map<std::string, std::string> flags;  // The flags that the page /flags shows.
  // The JSON text of the default container, `containers.otherwise`. Empty if there is no default.
  std::string default_container_json;

  // The address at which others reach this daemon, if a NAT or a proxy forwards their connections.
  std::string advertise_ip;          // If empty, others reach the daemon at `ip`.
  std::uint16_t advertise_port = 0;  // If 0, others reach the daemon at `port`.

  // The file with the key for secrets (namespaces/secrets_key.hpp). If empty, a file in `work` is
  // used, unless the store is remote.
  std::string secrets_key;
  // How long a drain waits for the instances of namespaces to move to other agents.
  Duration services_drain_timeout = minutes(5);

  // The folder in which the master records the usage of its tasks. If empty, nothing is recorded.
  std::string usage_dir;
  std::int64_t usage_bytes_max = 256U << 20U;
  // The maximum number of usage events that wait to be written to disk.
  std::uint32_t usage_queue_max = 200'000;

  V0Options v0;
  // The path of libmesos.so, which tasks get as MESOS_NATIVE_JAVA_LIBRARY. If empty, it is not set.
  std::string java_library;

  // The maximum number of subscribers to the events of the operator API.
  std::uint32_t subscribers_max = 256;
  // The maximum number of completed executors per framework that an agent's /state shows.
  std::uint32_t completed_executors_max = 1'000;
  ListedRoles roles;
  // The IPv6 address that agents report for tasks that use the host's network. Empty if there is
  // none.
  std::string ip6;

  // The settings of the private network. They are used by the master in this process.
  services::NetworkSettings private_network;

  // If true, `socket_file` is open to all users and serves only executors. See executor_socket.hpp.
  bool executor_socket = false;
};

}  // namespace meseta
