// Registry is the set of facts that survive a failover of the master.
//
// It has the registered agents with their state, the frameworks, the recently removed frameworks
// and agents, weights, quotas, rate limits and the maintenance schedule. It is the result of all
// stored records: a new leader applies those from the store, in order, and then each of its own
// records when it is durable.
//
// Each record can be applied. One about an unknown agent or framework is ignored, and applying a
// record twice has the same result as once.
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
    std::uint32_t removed_frameworks_max = 50;  // Older removed frameworks are deleted.
    std::uint32_t gone_agents_max = 102'400;    // Gone agents with lower ids are deleted.
  };

  struct Agent {
    Ref<AgentInfo> info;
    bool reachable = true;
    bool deactivated = false;         // It is not offered.
    bool drained = false;             // All its tasks have ended after a call to drain it.
    std::optional<DrainTerms> drain;  // The terms of that call. Then it is deactivated, too.
    Time unreachable_since;           // Valid if it is not reachable.
    bool shut_down = false;           // It was told to shut down, but may have missed the message.
    Time draining_since = {};         // Of the first call of the present drain. 0: unknown.
  };

  explicit Registry(Options options) : options_(options) {}

  void apply(const Record& record);
  // Records that give an empty registry the same facts. Their number depends on these alone.
  [[nodiscard]] std::vector<Record> records() const;

  // Null if it is unknown. Valid until the next apply().
  [[nodiscard]] const Agent* agent(AgentId id) const;
  // The framework's info. Null if it is unknown or removed.
  [[nodiscard]] Ref<FrameworkInfo> framework(FrameworkId id) const;
  // Whether it is one of the recently removed frameworks.
  [[nodiscard]] bool removed(FrameworkId id) const;

  // The unreachable agents, sorted by the time since which they are unreachable.
  [[nodiscard]] const std::set<std::pair<Time, AgentId>>& unreachable() const {
    return unreachable_;
  }
  // Whether an operator has marked the agent gone.
  [[nodiscard]] bool gone(AgentId id) const { return gone_.contains(id); }
  [[nodiscard]] const std::set<AgentId>& gone_agents() const { return gone_; }

  // The weights that operators have set, in thousandths.
  [[nodiscard]] const std::map<Text, std::int64_t>& weights() const { return weights_; }
  // The quotas that operators have set. Removed quotas are without guarantees and limits.
  [[nodiscard]] const std::map<Text, QuotaConfig>& quotas() const { return quotas_; }
  // Absent if operators have never set any.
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
  // Ignores the records in the stores of agents and frameworks.
  template <class Other>
  void on(const Other&) {}

  void forget(AgentId id);
  void reach(AgentId id, Agent& agent);

  Options options_;
  std::map<AgentId, Agent> agents_;
  std::set<std::pair<Time, AgentId>> unreachable_;
  std::set<AgentId> gone_;
  std::map<FrameworkId, Ref<FrameworkInfo>> frameworks_;
  std::vector<FrameworkId> removed_;  // Oldest first.
  std::map<Text, std::int64_t> weights_;
  std::map<Text, QuotaConfig> quotas_;
  std::optional<RateLimits> rate_limits_;
  MaintenancePlan maintenance_;
};

// The records() of the registry that these records give.
[[nodiscard]] std::vector<Record> compacted_registry(const std::vector<Record>& records,
                                                     Registry::Options options);

}  // namespace meseta
