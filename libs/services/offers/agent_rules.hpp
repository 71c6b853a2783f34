// AgentRules is the interface through which services obey the placement rules of a simulated
// scenario. A real cluster has no such rules.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "engine/constraints/offer_constraints.hpp"
#include "engine/event/info.hpp"

namespace meseta::services {

struct Service;

class AgentRules {
 public:
  AgentRules() = default;
  AgentRules(const AgentRules&) = delete;
  AgentRules& operator=(const AgentRules&) = delete;
  virtual ~AgentRules() = default;

  // Returns the agent with its labels from the scenario added as attributes. The master does not
  // know these labels.
  [[nodiscard]] virtual Ref<AgentInfo> labelled(const AgentInfo& agent) const = 0;
  // Returns true if the rules forbid all instances on this agent, regardless of which other tasks
  // are running.
  [[nodiscard]] virtual bool forbids_all(const AgentInfo& agent) const = 0;
  // Returns the rule that forbids one more instance of the service on this agent, or an empty
  // string if no rule does.
  [[nodiscard]] virtual std::string violation(const Service& service,
                                              const AgentInfo& agent) const = 0;
  // Returns constraints for a demand that select the agents on which the service violates no rule
  // and which `suits` accepts. `suits` gets each agent with its labels. Returns nothing if there is
  // no such agent.
  [[nodiscard]] virtual std::optional<std::vector<ConstraintGroup>> constraint_groups(
      const Service& service, const std::function<bool(const AgentInfo&)>& suits,
      Time now) const = 0;

  // Counts one more instance of the service on this agent. It counts until the next call of
  // recount().
  virtual void add(const Service& service, const AgentInfo& agent) = 0;
  virtual void recount(const Service& service) = 0;
};

}  // namespace meseta::services
