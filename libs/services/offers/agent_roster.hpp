// AgentRoster is what the scheduler of services knows of the agents: which there are, and which
// its instances must leave.
//
// A master tells its namespaces all agents. Any other scheduler knows those that were offered or
// had an instance within kMemory, so it does not know an agent that is full.
#pragma once

#include <map>
#include <span>
#include <string>
#include <vector>

#include "services/policy.hpp"

namespace meseta::services {

class AgentRoster {
 public:
  static constexpr Duration kMemory = minutes(1);
  static constexpr Duration kMaintenanceLead = hours(1);  // Instances leave so long before it.

  explicit AgentRoster(std::shared_ptr<TextMatchers> matchers) : filter_(std::move(matchers)) {}

  void tell(std::span<const KnownAgent> agents);
  [[nodiscard]] bool told() const { return told_; }
  void note_offers(std::span<const Offer> offers, Time now);
  void note_failed(AgentId agent);
  // Forgets what a subscription has said.
  void reset();
  // Begins or ends the search for agents in offers.
  void watch(bool watching, Time now);
  // From then on it has seen the agents that are offered.
  [[nodiscard]] Time complete_at() const;

  // The agents that should have an instance of a service with `instances: all`, sorted.
  [[nodiscard]] std::vector<AgentId> matching(const Service& service, Time now);
  // Returns false only if the agent is known not to meet the constraints.
  [[nodiscard]] bool may_match(AgentId agent, const std::vector<Constraint>& constraints);
  [[nodiscard]] std::string hostname(AgentId agent) const;
  [[nodiscard]] bool has_gpus(AgentId agent) const;
  // Why it is not offered, such as `is away`. Empty if there is no known reason.
  [[nodiscard]] std::string absence(AgentId agent) const;

  void note_leaving(std::span<const InverseOffer> offers);
  void note_staying(std::span<const OfferId> offers);
  // Returns the latest request to drain the agent, or null.
  [[nodiscard]] const InverseOffer* drain_of(AgentId agent) const;
  // Returns when the agent becomes unavailable by the wall clock, or kTimeMax.
  [[nodiscard]] Time maintenance_of(AgentId agent) const;
  // Accepts the inverse offers of agents that have no instance left.
  void release(const State& state, Calls& calls);

 private:
  struct Entry {
    Ref<AgentInfo> info;  // Null if it is known only by an instance.
    bool offered = true;
    Time seen;
  };

  [[nodiscard]] bool drains(AgentId agent) const { return drain_of(agent) != nullptr; }

  AgentFilter filter_;
  std::map<AgentId, Entry> agents_;
  std::multimap<AgentId, InverseOffer> leaving_;
  bool told_ = false;
  Time watched_since_ = kTimeMax;
};

}  // namespace meseta::services
