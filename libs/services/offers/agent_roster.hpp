// AgentRoster is what the scheduler of services knows about the agents: which agents exist, and
// which agents its instances must leave.
//
// A scheduler that runs in the master is given the list of all agents. Any other scheduler knows
// only the agents that were offered or had one of its instances within the last kRetention, so it
// does not know an agent that is full.
#pragma once

#include <map>
#include <span>
#include <string>
#include <vector>

#include "services/policy.hpp"

namespace meseta::services {

class AgentRoster {
 public:
  static constexpr Duration kRetention = minutes(1);
  // How long before an agent's maintenance the instances begin to leave that agent.
  static constexpr Duration kMaintenanceLead = hours(1);

  explicit AgentRoster(std::shared_ptr<TextMatchers> matchers) : filter_(std::move(matchers)) {}

  void set_agents(std::span<const KnownAgent> agents);
  [[nodiscard]] bool has_agent_list() const { return has_agent_list_; }
  void note_offers(std::span<const Offer> offers, Time now);
  void note_failed(AgentId agent);
  // Forgets the inverse offers of the previous subscription, and the agents that were known only
  // from its offers.
  void reset();
  // Starts or stops collecting agents from the offers that arrive.
  void set_collecting(bool watching, Time now);
  // Returns the time from which the roster can be assumed to have seen all agents that are being
  // offered.
  [[nodiscard]] Time complete_at() const;

  // Returns the sorted agents that should each run an instance of a service with `instances: all`.
  [[nodiscard]] std::vector<AgentId> matching(const Service& service, Time now);
  // Returns false only if the agent is known not to meet the constraints.
  [[nodiscard]] bool may_match(AgentId agent, const std::vector<Constraint>& constraints);
  [[nodiscard]] std::string hostname(AgentId agent) const;
  [[nodiscard]] bool has_gpus(AgentId agent) const;
  // Returns the reason why the agent is not being offered, such as `is away`. Returns an empty
  // string if no reason is known.
  [[nodiscard]] std::string absence_reason(AgentId agent) const;

  void add_inverse_offers(std::span<const InverseOffer> offers);
  void remove_inverse_offers(std::span<const OfferId> offers);
  // Returns the latest request to drain the agent, or null.
  [[nodiscard]] const InverseOffer* drain_of(AgentId agent) const;
  // Returns the wall-clock time at which the agent is planned to become unavailable, or kTimeMax.
  [[nodiscard]] Time maintenance_of(AgentId agent) const;
  // Accepts the inverse offers of agents that have no instance left.
  void accept_inverse_offers(const State& state, Calls& calls);

 private:
  struct Entry {
    // The agent's description. Null if the agent is known only because an instance runs on it.
    Ref<AgentInfo> info;
    bool offered = true;
    Time last_seen;
  };

  [[nodiscard]] bool is_draining(AgentId agent) const { return drain_of(agent) != nullptr; }

  AgentFilter filter_;
  std::map<AgentId, Entry> agents_;
  std::multimap<AgentId, InverseOffer> inverse_offers_;
  bool has_agent_list_ = false;
  Time collecting_since_ = kTimeMax;
};

}  // namespace meseta::services
