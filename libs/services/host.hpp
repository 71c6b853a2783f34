// A Host is the environment in which ServicesPolicy runs: a master, the `meseta up` process, or the
// simulator.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "services/rollout.hpp"
#include "services/state.hpp"

namespace meseta::services {

class AddressPool;
struct ClusterAbilities;
struct DataOrder;
struct NetworkEntry;
struct PathQuestion;
struct QuotaLimit;

// The framework that runs the services.
struct Owner {
  std::string name = kFrameworkName;
  std::string principal;
  // True if the framework is a namespace that the master runs. Its instances then leave an agent
  // before a drain or maintenance, and its unknown instances are not killed.
  bool in_cluster = false;
  // The user that a task runs as if it names no user. Empty if that user is unknown.
  std::string user = {};
};

// All the information from which the tasks and the templates of one instance are built.
struct InstanceFacts {
  const Service& service;
  const TaskSpec& task;
  const Instance& instance;
  // The addresses of other services. They include at least the services that the instance's
  // templates name.
  const Addresses& addresses;
};

struct Payloads {
  Text task;
  Text executor;  // The payload of the executor, if the instance is a task group.
  // The payloads of the instance's steps, followed by the payloads of its sidecars.
  std::vector<Text> companions;
};

// The timeouts that the master applies to its agents.
struct AgentTimeouts {
  // How long an agent may be silent before the master marks it unreachable.
  Duration silence = seconds(75);
  Duration absence = minutes(10);  // How long the master waits for an agent to reregister.
};

class Host {
 public:
  Host() = default;
  Host(const Host&) = delete;
  Host& operator=(const Host&) = delete;
  virtual ~Host() = default;

  // Returns the payload of the instance's task, which tells the launcher how to run it.
  [[nodiscard]] virtual Text payload(const Service& service, const TaskSpec& task,
                                     const Instance& instance) = 0;
  // Applies the planned changes that are due to the state, and returns the time of the next planned
  // change.
  [[nodiscard]] virtual Time make_changes(State& /*state*/, Time /*now*/) { return kTimeMax; }
  // Returns the wall-clock time, which the schedules of jobs follow. If this clock jumps, the host
  // must call ServicesPolicy::woken().
  [[nodiscard]] virtual Time wall_time(Time now) const { return now; }
  // Returns whether the listing files are up to date. When the result changes, the host must call
  // ServicesPolicy::woken().
  [[nodiscard]] virtual Publication publication() const { return Publication::Current; }
  // Returns true if the master may preempt other tasks to meet a demand. The result can change with
  // each subscription.
  [[nodiscard]] virtual bool master_preempts() const { return false; }
  // Returns the framework that runs the services. The result never changes.
  [[nodiscard]] virtual Owner owner() const { return {}; }
  // Returns the payloads for all tasks of an instance. A host that supports templates and task
  // groups overrides this function. The default only calls payload().
  [[nodiscard]] virtual Payloads payloads(const InstanceFacts& facts) {
    return {.task = payload(facts.service, facts.task, facts.instance)};
  }
  // Asks the instance's agent to rewrite the templates that have a signal, and to send those
  // signals. Returns true if the work is already done. Otherwise the host may report completion
  // later through ServicesPolicy::on_refilled(). Each new request has a higher ticket, and a
  // repeated request has the same ticket.
  [[nodiscard]] virtual bool refill(const InstanceFacts& /*facts*/, std::uint64_t /*ticket*/) {
    return false;
  }
  [[nodiscard]] virtual AgentTimeouts agent_timeouts() const { return {}; }
  // Returns the hostname of an agent that can be offered and that has a volume with this id in this
  // role. Returns an empty string if no such agent is known.
  [[nodiscard]] virtual std::string host_of_volume(const std::string& /*id*/,
                                                   const std::string& /*role*/) const {
    return "";
  }
  // Returns the pool of private addresses that all namespaces share. Returns null if there is no
  // shared pool, in which case the policy keeps its own.
  [[nodiscard]] virtual AddressPool* address_pool() { return nullptr; }
  // Returns the reason why the agent cannot run instances in the private network, such as `has no
  // private network`. Returns an empty string if the agent can.
  [[nodiscard]] virtual std::string network_problem(AgentId /*agent*/) const { return ""; }
  // Returns true if all connected agents have applied exactly this entry to their routing. When
  // that becomes true, the host must call ServicesPolicy::woken().
  [[nodiscard]] virtual bool is_routed(const NetworkEntry& /*entry*/) { return true; }
  // Sends the order to the agent, after the state has been stored. The host passes the agent's
  // answer to ServicesPolicy::on_answer(). Both the order and the answer can be lost.
  virtual void send(AgentId /*agent*/, const DataOrder& /*order*/) {}
  // Returns the hostname of an agent that can be offered and that has a copy of the volume with
  // this id in this role. Copies in `known` are ignored. Returns an empty string if no such agent
  // is known.
  [[nodiscard]] virtual std::string host_of_copy(const std::string& /*id*/,
                                                 const std::string& /*role*/,
                                                 const std::vector<DataVolume>& /*known*/) const {
    return "";
  }
  // Returns true if agents can be asked which paths they have. Simulated agents have no files.
  [[nodiscard]] virtual bool can_query_paths() const { return false; }
  // Sends the question to the agent. The question can be lost, and agents older than 0.4.0 never
  // answer.
  virtual void query_paths(AgentId /*agent*/, const PathQuestion& /*question*/) {}
  // Returns the agents of the cluster that are not connected, but may still reregister.
  [[nodiscard]] virtual std::vector<Ref<AgentInfo>> absent_agents() const { return {}; }
  // Returns what the agents can do, or null if the master does not report that. When the result of
  // this function or of quota_limits() changes, the host must call
  // ServicesPolicy::on_cluster_changed().
  [[nodiscard]] virtual const ClusterAbilities* abilities() const { return nullptr; }
  // Returns the limits of the master's quotas, or null if the master does not report them.
  [[nodiscard]] virtual const std::vector<QuotaLimit>* quota_limits() const { return nullptr; }
};

}  // namespace meseta::services
