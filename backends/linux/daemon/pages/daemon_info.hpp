// DaemonInfo is the information about a daemon itself that its pages show.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <span>
#include <string>

#include "api/state_changes.hpp"
#include "backends/linux/daemon/pages/listed_roles.hpp"
#include "engine/base/id.hpp"

namespace meseta {

// The facts about a master that are known only outside the engine.
struct MasterStatus {
  std::string why_no_leader;
  // True if this master is the leader, or can redirect clients to the leader.
  bool knows_leader = false;
  Duration registry_read;  // How long it took to read the registry after the latest election.
  std::uint64_t registry_bytes = 0;
  // The number of clients that are subscribed to the operator API's events.
  std::uint64_t subscribers = 0;
  bool reaches_store = true;  // False while the master cannot use its ZooKeeper or etcd.
  std::uint64_t v0_authentications = 0;
};

// The facts about the agents in a process that are known only outside the engine.
struct AgentStatus {
  // How long the agents took at startup to read their checkpoints and to end leftover tasks.
  Duration recovery;
  std::uint64_t fetches_succeeded = 0;
  std::uint64_t fetches_failed = 0;
  std::uint64_t cache_bytes_max = 0;
  std::uint64_t cache_bytes = 0;
  std::uint64_t destroy_errors = 0;
  std::uint64_t cleanup_errors = 0;
  std::uint64_t sandboxes_removed = 0;
  std::uint64_t sandbox_removals_failed = 0;
  std::uint64_t sandboxes_pending = 0;
  Duration sandbox_age_max;
  // The reason why the agents are degraded, such as a full disk. Empty if they are not degraded.
  std::string degraded;
  std::uint64_t volumes_ready = 0;
  std::uint64_t volumes_missing = 0;
  std::uint64_t volumes_unknown = 0;
  // The network rate limits that port mapping gives a container for each of its CPUs, in bytes per
  // second. 0 if the limit does not depend on the number of CPUs.
  std::uint64_t egress_per_cpu = 0;
  std::uint64_t ingress_per_cpu = 0;
};

class LocalVolumes;
class MetricWriter;
struct Subject;
namespace accounts {
struct Account;
}

struct DaemonInfo {
  std::string id;
  std::string hostname;
  std::string ip;
  std::uint16_t port = 0;
  std::string agent_hostname;  // The hostname that the agents of this process report.
  std::string cluster;  // The name of the cluster, on a master that has one. Empty otherwise.
  std::string master;   // On an agent, the HOST:PORT of its master.
  // The daemon's flags and their values, without any secrets.
  std::map<std::string, std::string> flags;
  std::string domain;  // The daemon's fault domain, as `region/zone`. Empty if unknown.
  // Returns an agent's number within its process, as in `slave(1)`. If null, the number is 1 for
  // every agent.
  std::function<std::uint32_t(AgentId)> agent_number;
  std::function<MasterStatus()> master_status = [] { return MasterStatus(); };
  std::function<AgentStatus()> agent_status = [] { return AgentStatus(); };
  // task_changes() returns the state changes, with their times, of a task that runs on an agent of
  // this process. The result is valid until that agent handles its next event.
  using Changes = std::span<const api::StateChange>;
  std::function<Changes(NodeId, const TaskId&)> task_changes = [](auto&&...) { return Changes(); };
  // On a master, returns the reason why an agent is degraded, or an empty string if the agent is
  // not degraded.
  std::function<std::string(NodeId)> degraded_reason = [](NodeId) { return std::string(); };
  // The persistent volumes of the agents in this process. Null if there is no volume store.
  LocalVolumes* volumes = nullptr;
  std::function<void(MetricWriter&)> security_metrics = [](MetricWriter&) {};
  // The process name in the master's libprocess pid, which is the part before the `@`.
  std::string process = "master";
  // Returns true while the master is paused by a simulated fault. It always returns false on a real
  // master.
  std::function<bool()> paused = [] { return false; };
  // The maximum number of clients that can subscribe to the operator API's events.
  std::uint32_t subscribers_max = 256;
  // The maximum number of completed executors that an agent's /state lists for each framework.
  std::uint32_t completed_executors_max = UINT32_MAX;
  ListedRoles roles;
  // Returns true if the HTTP server can spare a connection for one more subscriber. The argument is
  // the number of subscribers that are already admitted but whose streams are not open yet.
  std::function<bool(std::size_t)> admits_subscriber = [](std::size_t) { return true; };
  // Returns the account of a reader that is a team. Returns null for all other readers.
  using Team = std::shared_ptr<const accounts::Account>;
  std::function<Team(const Subject&)> team_of = [](const Subject&) { return Team(); };

  // Returns the agent's libprocess pid, which tools use to address the agent, such as
  // `slave(1)@10.0.0.1:5051`.
  [[nodiscard]] std::string agent_pid(AgentId agent, const std::string& address) const {
    const std::uint32_t number = agent_number ? agent_number(agent) : 1;
    return "slave(" + std::to_string(number) + ")@" + address;
  }
};

}  // namespace meseta
