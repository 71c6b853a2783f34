// AgentRules is the placement rules of a scenario, as far as they concern services. Real agents
// have none.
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

  // With its labels as attributes. The master does not know these.
  [[nodiscard]] virtual Ref<AgentInfo> labelled(const AgentInfo& agent) const = 0;
  // Whether it takes no instance, whatever else runs.
  [[nodiscard]] virtual bool closed(const AgentInfo& agent) const = 0;
  // The rule that forbids one more instance there, or nothing.
  [[nodiscard]] virtual std::string violation(const Service& service,
                                              const AgentInfo& agent) const = 0;
  // For a demand: the labelled agents without a violation that `suits` accepts. No value: there is
  // none.
  [[nodiscard]] virtual std::optional<std::vector<ConstraintGroup>> groups(
      const Service& service, const std::function<bool(const AgentInfo&)>& suits,
      Time now) const = 0;

  // Counts one more instance, until the next recount().
  virtual void add(const Service& service, const AgentInfo& agent) = 0;
  virtual void recount(const Service& service) = 0;
};

}  // namespace meseta::services
