// DaemonInfo is what a daemon shows of itself on its pages.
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

// What the engine does not know of its master.
struct MasterStatus {
  std::string why_no_leader;
  bool knows_leader = false;  // It is the leader, or can redirect clients to the leader.
  Duration registry_read;     // How long it took at the latest election.
  std::uint64_t registry_bytes = 0;
  std::uint64_t subscribers = 0;  // Of the operator API's events.
  bool reaches_store = true;      // ZooKeeper or etcd.
  std::uint64_t v0_authentications = 0;
};

// What the engine does not know of the agents in a process.
struct AgentStatus {
  Duration recovery;  // How long it took to read their checkpoints and to end leftover tasks.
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
  std::string degraded;  // Why; empty if they are not.
  std::uint64_t volumes_ready = 0;
  std::uint64_t volumes_missing = 0;
  std::uint64_t volumes_unknown = 0;
  // The bytes per second that port mapping gives each CPU, or 0 if no rate follows the CPUs.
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
  std::string agent_hostname;                // For the agents of this process.
  std::string cluster;                       // The name of a master's cluster, or empty.
  std::string master;                        // For an agent: the HOST:PORT of its master.
  std::map<std::string, std::string> flags;  // Without secrets.
  std::string domain;                        // `region/zone`. Empty if unknown.
  // The number of an agent in its process, as in `slave(1)`. Null: it is 1 for each agent.
  std::function<std::uint32_t(AgentId)> agent_number;
  std::function<MasterStatus()> master_status = [] { return MasterStatus(); };
  std::function<AgentStatus()> agent_status = [] { return AgentStatus(); };
  // When a task of an agent here reached its states. Valid until the agent's next event.
  using Changes = std::span<const api::StateChange>;
  std::function<Changes(NodeId, const TaskId&)> task_changes = [](auto&&...) { return Changes(); };
  // Why an agent of the master is degraded. Empty if it is not.
  std::function<std::string(NodeId)> agent_trouble = [](NodeId) { return std::string(); };
  LocalVolumes* volumes = nullptr;  // Of the agents here.
  std::function<void(MetricWriter&)> security_metrics = [](MetricWriter&) {};
  std::string process = "master";                       // The name in the pid of a master.
  std::function<bool()> paused = [] { return false; };  // Only a simulated master can know that.
  std::uint32_t subscribers_max = 256;                  // Of the operator API's events.
  std::uint32_t completed_executors_max = UINT32_MAX;   // Of each framework, in an agent's /state.
  ListedRoles roles;
  // Whether the server has a connection for a subscriber, besides so many whose streams will open.
  std::function<bool(std::size_t)> admits_subscriber = [](std::size_t) { return true; };
  // Returns the account of a reader that is a team. Returns null for all other readers.
  using Team = std::shared_ptr<const accounts::Account>;
  std::function<Team(const Subject&)> team_of = [](const Subject&) { return Team(); };

  // The process of an agent, as tools address it: `slave(1)@10.0.0.1:5051`.
  [[nodiscard]] std::string agent_pid(AgentId agent, const std::string& address) const {
    const std::uint32_t number = agent_number ? agent_number(agent) : 1;
    return "slave(" + std::to_string(number) + ")@" + address;
  }
};

}  // namespace meseta
