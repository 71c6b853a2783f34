// AgentClasses is the catalogue of identical agents. Frameworks use it to choose agents for their
// tasks and to explain why a task has to wait.
//
// The classes are given. An agent belongs to the first class with the same resources, attributes
// and domain. If there is none, it gets a new class `other-<n>`. All frameworks of a process share
// one catalogue. An agent is examined when it is offered for the first time, and has a small number
// from then on.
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

class RuleBook;

class AgentClasses {
 public:
  struct Class {
    Text name;
    std::uint32_t count = 0;  // Number of agents.
    AgentInfo info;           // Of each agent, without the hostname.
  };
  struct Agent {
    std::uint32_t number = 0;  // Counted from 0, in the order of the first offers.
    std::uint32_t agent_class = 0;
  };

  // Name of the attribute that has the model of the GPU cards.
  static constexpr std::string_view kModelAttribute = "gpu_model";

  AgentClasses() = default;
  explicit AgentClasses(std::vector<Class> classes);

  [[nodiscard]] Agent agent(AgentId id, const AgentInfo& info) {
    const Agent* const known = agents_.find(id);
    return known != nullptr ? *known : add_agent(id, info);
  }

  [[nodiscard]] const std::vector<Class>& classes() const { return classes_; }
  // Model of its GPU cards. Empty without cards.
  [[nodiscard]] const Text& model(std::uint32_t agent_class) const { return models_[agent_class]; }

  // Sums over all agents with cards, in thousandths. 0 if there are no cards.
  struct PerCard {
    std::int64_t cpus_milli = 0;
    std::int64_t cards_milli = 0;
  };
  [[nodiscard]] PerCard per_card() const { return per_card_; }

  // What the runners of a process know of each other's pinned tasks, see
  // model/workload/pinning.hpp.
  struct Pins {
    bool any = false;  // Set it before the first runner is made.
    // The names of the jobs that cannot begin on their agent, each with that agent.
    std::set<std::pair<std::string, std::string>> refused;
    std::uint32_t runners = 0;  // Those that still ask for the agents of their tasks.
    std::uint64_t offers = 0;   // Number of offers that they have got for them.
  };
  [[nodiscard]] Pins& pins() { return pins_; }

  // Null without placement rules. With them, the name of an agent decides its class.
  [[nodiscard]] RuleBook* rules() const { return rules_.get(); }
  void set_rules(std::shared_ptr<RuleBook> rules) { rules_ = std::move(rules); }

 private:
  Agent add_agent(AgentId id, const AgentInfo& info);
  std::uint32_t find(const AgentInfo& info);
  void add(Class added);

  std::vector<Class> classes_;
  std::vector<Text> models_;  // By class.
  IdLookup<AgentId, Agent> agents_;
  std::uint32_t agents_seen_ = 0;
  PerCard per_card_;
  Pins pins_;
  std::shared_ptr<RuleBook> rules_;
};

}  // namespace meseta
