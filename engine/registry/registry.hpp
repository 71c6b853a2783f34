// Registry is the state of the cluster that survives a master failover.
//
// It holds the registered agents with their states, the frameworks, the recently removed frameworks
// and agents, weights, quotas, rate limits and the maintenance schedule. It is built by applying
// records: a new leader first applies all records from the store in order, and then each of its own
// records once it is durable.
//
// Applying a record never fails. A record about an unknown agent or framework is ignored, and
// applying a record twice has the same effect as applying it once.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "engine/base/id.hpp"
#include "engine/base/ref.hpp"
#include "engine/base/time.hpp"
#include "engine/event/records.hpp"
#include "engine/registry/maintenance_plan.hpp"

namespace meseta {

class Registry {
 public:
  struct Options {
    // How many removed frameworks are remembered. The oldest entries are deleted first.
    std::uint32_t removed_frameworks_max = 50;
    // How many gone agents are remembered. The entries with the lowest ids are deleted first.
    std::uint32_t gone_agents_max = 102'400;
  };

  struct Agent {
    Ref<AgentInfo> info;
    bool reachable = true;
    bool deactivated = false;  // True if the agent's resources must not be offered.
    // True if a drain has finished, so that all the agent's tasks have ended.
    bool drained = false;
    // The terms of the agent's current or finished drain, if any. If this is set, `deactivated` is
    // true too.
    std::optional<DrainTerms> drain;
    // The time since which the agent has been unreachable. It is valid only if `reachable` is
    // false.
    Time unreachable_since;
    // True if the agent was told to shut down. It may have missed that message.
    bool shut_down = false;
    // The time of the first call that requested the current drain, or 0 if it is unknown.
    Time draining_since = {};
  };

  explicit Registry(Options options) : options_(options) {}

  void apply(const Record& record);
  // Returns records from which an empty registry rebuilds this state. Their number depends only on
  // the state, and not on how many records led to it.
  [[nodiscard]] std::vector<Record> records() const;

  // Returns the agent's entry, or null if the agent is unknown. The pointer is valid until the next
  // apply().
  [[nodiscard]] const Agent* agent(AgentId id) const;
  // Returns the framework's info, or null if the framework is unknown or has been removed.
  [[nodiscard]] Ref<FrameworkInfo> framework(FrameworkId id) const;
  // Returns true if the framework is among the recently removed frameworks.
  [[nodiscard]] bool removed(FrameworkId id) const;

  // Returns the unreachable agents, sorted by the time at which they became unreachable.
  [[nodiscard]] const std::set<std::pair<Time, AgentId>>& unreachable() const {
    return unreachable_;
  }
  // Returns true if an operator has marked the agent as gone.
  [[nodiscard]] bool gone(AgentId id) const { return gone_.contains(id); }
  [[nodiscard]] const std::set<AgentId>& gone_agents() const { return gone_; }

  // Returns the role weights that operators have set, in thousandths.
  [[nodiscard]] const std::map<Text, std::int64_t>& weights() const { return weights_; }
  // Returns the quotas that operators have set, by role. A quota that was removed stays in the map,
  // without guarantees and limits.
  [[nodiscard]] const std::map<Text, QuotaConfig>& quotas() const { return quotas_; }
  // Returns the rate limits that an operator has set, or nullopt if none were ever set.
  [[nodiscard]] const std::optional<RateLimits>& rate_limits() const { return rate_limits_; }
  [[nodiscard]] const MaintenancePlan& maintenance() const { return maintenance_; }

  [[nodiscard]] const std::map<AgentId, Agent>& agents() const { return agents_; }
  [[nodiscard]] const std::map<FrameworkId, Ref<FrameworkInfo>>& frameworks() const {
    return frameworks_;
  }

 private:
  void on(const AgentAdmitted& record);
  void on(const AgentUnreachable& record);
  void on(const AgentReachable& record);
  void on(const AgentDeactivated& record);
  void on(const AgentReactivated& record);
  void on(const AgentDraining& record);
  void on(const AgentDrained& record);
  void on(const AgentGone& record);
  void on(const AgentForgotten& record) { forget(record.agent); }
  void on(const FrameworkAdmitted& record);
  void on(const FrameworkRemoved& record);
  void on(const WeightsUpdated& record);
  void on(const QuotasUpdated& record);
  void on(const RateLimitsUpdated& record) { rate_limits_ = record.limits; }
  void on(const MaintenanceScheduled& record) { maintenance_.apply(record); }
  void on(const MachinesDown& record) { maintenance_.apply(record); }
  void on(const MachinesUp& record) { maintenance_.apply(record); }
  // Ignores the record types that only agents and frameworks write to their own stores.
  template <class Other>
  void on(const Other&) {}

  void forget(AgentId id);
  void mark_reachable(AgentId id, Agent& agent);

  Options options_;
  std::map<AgentId, Agent> agents_;
  std::set<std::pair<Time, AgentId>> unreachable_;
  std::set<AgentId> gone_;
  std::map<FrameworkId, Ref<FrameworkInfo>> frameworks_;
  std::vector<FrameworkId> removed_;  // The recently removed frameworks, oldest first.
  std::map<Text, std::int64_t> weights_;
  std::map<Text, QuotaConfig> quotas_;
  std::optional<RateLimits> rate_limits_;
  MaintenancePlan maintenance_;
};

// Applies `records` to an empty registry, and returns a compacted list of records that describes
// the same state.
[[nodiscard]] std::vector<Record> compacted_registry(const std::vector<Record>& records,
                                                     Registry::Options options);

}  // namespace meseta
