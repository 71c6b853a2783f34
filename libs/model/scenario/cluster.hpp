// AgentClass is a group of identical agents in a scenario.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "engine/base/visit_since.hpp"
#include "placement/rules.hpp"

namespace meseta {

inline constexpr std::int64_t kPriceHours = 730;  // The number of hours in an average month.

struct AgentClass {
  std::string name;
  std::uint32_t count = 0;
  // The resources of each agent, such as `cpus:16;mem:65536`. `gpus:4` means four whole GPU cards.
  std::string resources;
  // The model of all GPU cards in this class. Empty if the agents have no cards.
  std::string gpu_model;
  std::string attributes;  // The attributes of each agent, as `key:value;key:value`.
  std::string domain;      // The agents' location, as `region/zone/rack`. May be empty.
  // One name for each agent, if a trace supplies the names. Otherwise empty.
  std::vector<std::string> agent_names;
  placement::AgentProperties terms = {};
  // The cost of one agent for one month (kPriceHours), in millionths of the currency.
  std::optional<std::int64_t> price = {};
  // The maximum number of agents of this class that can be obtained.
  std::optional<std::uint32_t> count_max = {};
  // The one-time cost of buying one more agent, in millionths of the currency. It does not affect a
  // run, and is not stored in histories.
  std::optional<std::int64_t> purchase_price = {};

  friend bool operator==(const AgentClass&, const AgentClass&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("name", self.name);
    v("count", self.count);
    v("resources", self.resources);
    v("gpu_model", self.gpu_model);
    v("attributes", self.attributes);
    v("domain", self.domain);
    v("agent_names", self.agent_names);
    visit_since(13, v, "terms", self.terms);
    visit_since(13, v, "price", self.price);
    visit_since(13, v, "count_max", self.count_max);
  }
};

// The number of additional agents that fit into a domain, such as a rack.
struct FreePlaces {
  std::string domain;
  std::uint32_t count = 0;

  friend bool operator==(const FreePlaces&, const FreePlaces&) = default;
};

// Returns the name of an agent of the class: the name from the trace, or else a numbered name such
// as `rack-a-0007`. `index` counts from 0 within the class.
std::string agent_name(const AgentClass& agents, std::uint32_t index);
// Returns the index within the class of the agent called `name`, or nullopt if there is none.
std::optional<std::uint32_t> find_agent(const AgentClass& agents, const std::string& name);

// Returns true if `domain` equals `prefix` or lies within it. Only whole components match: eu/a/r1
// is in eu/a, but not in eu/a/r.
bool in_domain(const std::string& domain, const std::string& prefix);

}  // namespace meseta
