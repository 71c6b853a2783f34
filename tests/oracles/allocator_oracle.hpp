// AllocatorOracle is a simple and slow model of the allocator, with which the real one is compared.
//
// It stores only the events and computes everything else for each grant: free resources, shares and
// the order. It makes a run at each instant of the grid, and between them for new resources.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "engine/base/id.hpp"
#include "engine/base/time.hpp"
#include "engine/constraints/agent_facts.hpp"
#include "engine/resources/resources.hpp"
#include "tests/oracles/allocator_oracle_holdings.hpp"
#include "tests/oracles/allocator_oracle_terms.hpp"

namespace meseta::oracles {

struct OracleAgent {
  Resources total;
  AgentFacts facts;
  bool active = true;
  std::optional<Time> not_before;  // Runs do not examine the agent before this.
  bool freed = false;              // A batch is due for it.
};
struct OracleMembership {
  bool subscribed = false;
  bool suppressed = false;
};
struct OracleFramework {
  std::string name;
  bool active = true;
  ExclusionTerms terms;
  OracleSizes smallest;
  std::map<std::string, OracleMembership> roles;  // All roles that it has had.
};
struct OracleFilter {
  OracleClient client;
  AgentId agent;
  Resources refused;
  Time end;
};

class AllocatorOracle {
 public:
  using Client = OracleClient;
  friend class OfferDiagnosisOracle;  // It explains the results.
  using Options = OracleOptions;
  using Grant = OracleGrant;
  using Fraction = OracleFraction;

  explicit AllocatorOracle(Options options) : options_(std::move(options)) {}

  // Adds an agent or changes its total.
  void add_agent(AgentId agent, const Resources& total, Time now, const AgentFacts& facts);
  void set_agent(AgentId agent, const Resources& total, Time now);
  void set_facts(AgentId agent, const AgentFacts& facts, Time now);
  void remove_agent(AgentId agent, Time now);
  void set_agent_active(AgentId agent, bool active, Time now);
  void drop_filters(AgentId agent, Time now);

  void set_framework(FrameworkId framework, const std::string& name,
                     const std::set<std::string>& roles, const std::set<std::string>& suppressed,
                     const ExclusionTerms& terms, const OracleSizes& smallest = {});
  void remove_framework(FrameworkId framework);
  void set_framework_active(FrameworkId framework, bool active);
  void suppress(FrameworkId framework, const std::set<std::string>& roles);
  void revive(FrameworkId framework, const std::set<std::string>& roles);
  using Amounts = QuotaOracle::Amounts;
  void set_quota(const std::string& role, const Amounts& guarantee, const Amounts& limit);
  void set_whitelist(const std::optional<std::vector<Text>>& hostnames, Time now);
  void set_weight(const std::string& role, std::int64_t weight) { options_.weights[role] = weight; }

  // Refuses an offer or a part of it, at least until the next instant of the grid.
  void decline(const Client& client, AgentId agent, const Resources& resources, Time now,
               Duration refuse);
  // Takes an offer back from its client, or resources in use.
  void rescind(const Client& client, AgentId agent, const Resources& resources, Time now,
               bool from_all = false);
  void release(const Client& client, AgentId agent, const Resources& resources, Time now);
  void occupy(const Client& client, AgentId agent, const Resources& resources, Time now);
  void convert(const Client& client, AgentId agent, const Resources& from, const Resources& to);

  std::vector<Grant> run(Time now);
  void set_paused(bool paused) { paused_ = paused; }
  [[nodiscard]] QuotaOracle quotas() const;
  [[nodiscard]] Amounts pool() const;  // The resources that can satisfy guarantees.

  [[nodiscard]] Resources free(AgentId agent) const;  // The free resources.
  [[nodiscard]] Fraction dominant_share(FrameworkId framework) const;

 private:
  using Agent = OracleAgent;
  using Membership = OracleMembership;
  using Framework = OracleFramework;
  using Filter = OracleFilter;

  void expire(Time now);
  [[nodiscard]] Time grid_after(Time t) const;
  [[nodiscard]] bool idle(AgentId agent) const;  // It has resources to offer.
  void look(AgentId agent, Time not_before);     // Lets a run examine it, if it is idle.
  void look_at_all();
  void wake(const Client& client);
  void forget(AgentId agent);
  void forget_what_is_too_small();
  void look_freed(AgentId agent, Time now);
  // With quotas the offers of an agent depend on the other agents.
  void look_at_others(Time not_before);
  void look_at_others_freed(Time now);
  void look_at_others_changed(Time now);
  // Returns true if the headroom of a resource that is owed has grown.
  [[nodiscard]] bool headroom_grew(Amounts pool_before) const;
  void look_changed(AgentId agent, Time now);
  [[nodiscard]] bool active(const Client& client) const;
  [[nodiscard]] bool nobody_is_active() const;
  [[nodiscard]] bool everybody_refuses(AgentId agent) const;
  [[nodiscard]] const std::vector<Quantities>& smallest(const Client& client) const;
  [[nodiscard]] bool large_enough(const Resources& offer, const Client& client) const;
  [[nodiscard]] Resources there(AgentId agent) const;  // A shared volume counts once in a run.
  [[nodiscard]] Resources usable(AgentId agent, const Client& client) const;
  [[nodiscard]] ExclusionFacts facts(AgentId agent) const;
  [[nodiscard]] bool whitelisted(AgentId agent) const;
  [[nodiscard]] bool excluded(const Client& client, AgentId agent) const;
  [[nodiscard]] bool gains(const std::string& role, const ExclusionTerms& before,
                           const ExclusionTerms& after) const;
  [[nodiscard]] bool refused(const Client& client, AgentId agent, const Resources& offer) const;

  // The nodes from the root to the client: `a`, `a/b`, `a/b/.` and the framework's in that role.
  [[nodiscard]] std::vector<std::string> path(const Client& client) const;
  [[nodiscard]] Quantities held_below(const std::string& node) const;
  [[nodiscard]] Fraction share(const Quantities& held) const;
  [[nodiscard]] bool node_before(const std::string& a, const std::string& b) const;
  [[nodiscard]] bool before(const Client& a, const Client& b) const;
  [[nodiscard]] Amounts most(const std::string& role, const QuotaOracle& quotas) const;
  [[nodiscard]] bool had_his_turn(const Client& client, AgentId agent) const;
  [[nodiscard]] std::optional<Grant> offer(const Client& client, AgentId agent,
                                           const QuotaOracle& quotas) const;
  [[nodiscard]] std::optional<Grant> next_grant(AgentId agent);
  void find_blocked(Time now);
  void forget_unused_nodes();

  Options options_;
  bool paused_ = false;
  Time batch_from_;  // A batch after the last run for released resources.
  std::map<AgentId, Agent> agents_;
  std::map<FrameworkId, Framework> frameworks_;
  OracleHoldings held_;
  std::vector<Filter> filters_;
  std::map<std::pair<Client, AgentId>, Resources> turns_;  // The rest that the client left.
  Time turns_end_;
  std::set<Client> blocked_;  // In the present run.
  // The volumes that were offered on the present agent.
  std::set<Resource> offered_volumes_;
  std::map<std::string, std::pair<Amounts, Amounts>> quotas_;  // Guarantee, limit.
  std::uint64_t grants_ = 0;
  std::map<std::string, std::uint64_t> granted_;  // The number of the latest grant, by node.
};

}  // namespace meseta::oracles
