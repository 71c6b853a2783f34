// A Host is what surrounds the policy of services: a master, `meseta up`, or the simulator.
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
  // It is a namespace: its instances leave agents in time, and unknown ones are not killed.
  bool in_cluster = false;
  std::string user = {};  // The user of tasks that name none. Empty: it is unknown.
};

// All that the tasks and the templates of an instance are made of.
struct InstanceFacts {
  const Service& service;
  const TaskSpec& task;
  const Instance& instance;
  const Addresses& addresses;  // At least of the services that its templates name.
};

struct Payloads {
  Text task;
  Text executor;                 // Of a group.
  std::vector<Text> companions;  // Its steps, then its sidecars.
};

// The timeouts of the master for its agents.
struct AgentTimeouts {
  Duration silence = seconds(75);  // Then it calls an agent unreachable.
  Duration absence = minutes(10);  // So long it expects one to reregister.
};

class Host {
 public:
  Host() = default;
  Host(const Host&) = delete;
  Host& operator=(const Host&) = delete;
  virtual ~Host() = default;

  // What the launcher needs to run the instance.
  [[nodiscard]] virtual Text payload(const Service& service, const TaskSpec& task,
                                     const Instance& instance) = 0;
  // Makes the changes that are due, and returns when the next one is.
  [[nodiscard]] virtual Time make_changes(State& /*state*/, Time /*now*/) { return kTimeMax; }
  // The time that schedules follow. If it jumps, woken() must be called.
  [[nodiscard]] virtual Time wall_time(Time now) const { return now; }
  // When it changes, woken() must be called.
  [[nodiscard]] virtual Publication publication() const { return Publication::Current; }
  // Whether a demand can end other tasks. It can change with each subscription.
  [[nodiscard]] virtual bool master_preempts() const { return false; }
  // It never changes.
  [[nodiscard]] virtual Owner owner() const { return {}; }
  // As payload(), for hosts that know templates and groups.
  [[nodiscard]] virtual Payloads payloads(const InstanceFacts& facts) {
    return {.task = payload(facts.service, facts.task, facts.instance)};
  }
  // Has the agent write the templates that have a signal, and send the signals. True if that is
  // done. Otherwise refilled() of the policy can follow. Tickets grow; a repetition has the same.
  [[nodiscard]] virtual bool refill(const InstanceFacts& /*facts*/, std::uint64_t /*ticket*/) {
    return false;
  }
  [[nodiscard]] virtual AgentTimeouts agent_timeouts() const { return {}; }
  // The hostname of an agent that can be offered and has a volume with this id in this role. Empty:
  // none is known.
  [[nodiscard]] virtual std::string host_of_volume(const std::string& /*id*/,
                                                   const std::string& /*role*/) const {
    return "";
  }
  // That of all namespaces. Null: the policy is alone, and has its own.
  [[nodiscard]] virtual AddressPool* address_pool() { return nullptr; }
  // Why the agent has no private network, such as `has no private network`. Empty: it has one.
  [[nodiscard]] virtual std::string network_obstacle(AgentId /*agent*/) const { return ""; }
  // Whether all connected agents route by this very entry. When that becomes true, woken() must be
  // called.
  [[nodiscard]] virtual bool is_routed(const NetworkEntry& /*entry*/) { return true; }
  // Sends it to the agent, after the state is stored. It can be lost, as can the answer, which is
  // for hear() of the policy.
  virtual void send(AgentId /*agent*/, const DataOrder& /*order*/) {}
  // As host_of_volume(), for the copies of the volume with this id that are not in `known`.
  [[nodiscard]] virtual std::string host_of_copy(const std::string& /*id*/,
                                                 const std::string& /*role*/,
                                                 const std::vector<DataVolume>& /*known*/) const {
    return "";
  }
  // Returns true if agents can be asked which paths they have. Simulated agents have no files.
  [[nodiscard]] virtual bool has_paths() const { return false; }
  // Sends the question to the agent. It can be lost, and agents before 0.4.0 never answer.
  virtual void ask(AgentId /*agent*/, const PathQuestion& /*question*/) {}
  // The agents of the cluster that are not connected, but may reregister.
  [[nodiscard]] virtual std::vector<Ref<AgentInfo>> absent_agents() const { return {}; }
  // Returns what the agents can do, or null if the master does not tell. When this or the next
  // answer changes, the host must call review_cluster() of the policy.
  [[nodiscard]] virtual const ClusterAbilities* abilities() const { return nullptr; }
  // Returns the limits of the master's quotas, or null if the master does not tell.
  [[nodiscard]] virtual const std::vector<QuotaLimit>* quota_limits() const { return nullptr; }
};

}  // namespace meseta::services
