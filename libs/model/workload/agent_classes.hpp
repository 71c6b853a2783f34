// AgentClasses groups identical agents into classes. Frameworks use it to choose agents for their
// tasks and to explain why a task has to wait.
//
// The caller supplies the initial classes. An agent belongs to the first class with the same
// resources, attributes and domain. If no class matches, a new class `other-<n>` is created. All
// frameworks in a process share one AgentClasses. An agent is classified when it is first offered,
// and also gets a small sequential number at that time.
#pragma once

#include <cstdint>
#include <memory>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "engine/base/id_lookup.hpp"
#include "engine/event/info.hpp"

namespace meseta {

class PlacementLedger;

class AgentClasses {
 public:
  struct Class {
    Text name;
    std::uint32_t count = 0;  // The number of agents in the class.
    AgentInfo info;           // The info that all agents of the class share, without a hostname.
  };
  struct Agent {
    // Agents are numbered from 0, in the order in which they are first offered.
    std::uint32_t number = 0;
    std::uint32_t agent_class = 0;
  };

  // The name of the agent attribute that holds the model of the agent's GPU cards.
  static constexpr std::string_view kModelAttribute = "gpu_model";

  AgentClasses() = default;
  explicit AgentClasses(std::vector<Class> classes);

  [[nodiscard]] Agent agent(AgentId id, const AgentInfo& info) {
    const Agent* const known = agents_.find(id);
    return known != nullptr ? *known : add_agent(id, info);
  }

  [[nodiscard]] const std::vector<Class>& classes() const { return classes_; }
  // Returns the GPU model of the class, or an empty text if its agents have no cards.
  [[nodiscard]] const Text& model(std::uint32_t agent_class) const { return models_[agent_class]; }

  // The total CPUs and GPU cards of all agents that have cards, in thousandths. Both are 0 if the
  // cluster has no cards.
  struct PerCard {
    std::int64_t cpus_milli = 0;
    std::int64_t cards_milli = 0;
  };
  [[nodiscard]] PerCard per_card() const { return per_card_; }

  // The state that all runners in a process share about pinned tasks, which start the run on the
  // agent that their trace names. See model/workload/pinning.hpp.
  struct Pins {
    // True if any task is pinned. Must be set before the first runner is created.
    bool any = false;
    // The jobs that cannot start on their named agent, as pairs of job name and agent name.
    std::set<std::pair<std::string, std::string>> refused;
    // The number of runners that are still requesting agents for their pinned tasks.
    std::uint32_t runners = 0;
    // The total number of offers that the runners have received for pinned tasks.
    std::uint64_t offers = 0;
  };
  [[nodiscard]] Pins& pins() { return pins_; }

  // Returns the placement rules, or null if there are none. If there are rules, an agent's hostname
  // determines its class.
  [[nodiscard]] PlacementLedger* rules() const { return rules_.get(); }
  void set_rules(std::shared_ptr<PlacementLedger> rules) { rules_ = std::move(rules); }

 private:
  Agent add_agent(AgentId id, const AgentInfo& info);
  std::uint32_t find(const AgentInfo& info);
  void add(Class added);

  std::vector<Class> classes_;
  std::vector<Text> models_;  // The GPU model of each class.
  IdLookup<AgentId, Agent> agents_;
  std::uint32_t agents_seen_ = 0;
  PerCard per_card_;
  Pins pins_;
  std::shared_ptr<PlacementLedger> rules_;
};

}  // namespace meseta
