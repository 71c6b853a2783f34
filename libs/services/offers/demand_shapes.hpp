// DemandShapes builds the demands with which a waiting service describes its missing instances to a
// master that preempts.
//
// The master kills tasks on any agent that matches a demanded shape, so a shape must match only
// agents that the service would really use. The master's constraints are weaker than a service's:
// an attribute that is not a text always passes them, and they cannot test `domain`. Where that
// matters, the shape lists the hostnames that are known to match.
#pragma once

#include <map>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "services/policy.hpp"
#include "services/reconcile/instance_slots.hpp"

namespace meseta::services {

class DemandShapes {
 public:
  using Need = OfferRequests::Need;

  // The maximum number of hostnames in the shapes of one service.
  static constexpr std::size_t kHostsMax = 200;

  // `host` must outlive this object.
  DemandShapes(const Host& host, std::shared_ptr<TextMatchers> matchers)
      : host_(host), owner_(host.owner()), filter_(std::move(matchers)) {}

  void set_rules(const AgentRules& rules) { rules_ = &rules; }
  // Sets the list of all agents. If this function is never called, the object knows only the agents
  // that were offered.
  void set_agents(std::span<const KnownAgent> agents);
  void note_offers(std::span<const Offer> offers);
  void note_failed(AgentId agent);

  // Adds to `need` a demand for `count` instances or new volumes that can go on any suitable agent.
  void add_unbound(Need& need, const TaskSpec& task, std::uint32_t count, Time now);
  // Adds to `need` a demand for each slot in `empty` that is tied to an agent, by its volume or by
  // a binding to it. A slot gets no demand if its agent cannot take the task. The function
  // requests the offers of all agents (Need::scan_needs) where it can make no demand: for a volume
  // that is being deleted, for a volume that is being created and has no slot in `empty`, for an
  // agent that no hostname identifies, and for the slots beyond kHostsMax demands.
  void add_slots(Need& need, std::span<const InstanceSlot> empty);

 private:
  using Groups = std::vector<ConstraintGroup>;

  [[nodiscard]] bool meets(const std::vector<Constraint>& constraints, const AgentInfo& agent);
  [[nodiscard]] bool can_take(const Need& need, const TaskSpec& task, AgentId id,
                              const AgentInfo& agent);
  [[nodiscard]] bool master_can_test(const Constraint& constraint) const;
  // Converts `constraints` to constraints that the master can test, and excludes the agents in
  // `unable`. Returns nothing if no agent is known to match.
  [[nodiscard]] std::optional<Groups> groups_for(Need& need, std::vector<Constraint> constraints,
                                                 const std::set<AgentId>& unable, Time now);
  void add_volume(Need& need, const TaskSpec& task, const DataVolume& volume);

  const Host& host_;
  Owner owner_;
  AgentFilter filter_;
  // The agents that can be offered, which excludes drained and deactivated agents.
  std::map<AgentId, Ref<AgentInfo>> agents_;
  bool has_agent_list_ = false;
  const AgentRules* rules_ = nullptr;
};

}  // namespace meseta::services
