// AgentClass is a group of identical agents in a scenario.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "engine/base/visit_since.hpp"
#include "placement/rules.hpp"

namespace meseta {

inline constexpr std::int64_t kPriceHours = 730;  // A mean month.

struct AgentClass {
  std::string name;
  std::uint32_t count = 0;
  std::string resources;                 // `cpus:16;mem:65536`. `gpus:4` means four whole cards.
  std::string gpu_model;                 // Model of all its GPU cards. Empty without cards.
  std::string attributes;                // `key:value;key:value`
  std::string domain;                    // `region/zone/rack`, or empty
  std::vector<std::string> agent_names;  // Names from a trace, one for each agent, else empty.
  placement::AgentTerms terms = {};
  std::optional<std::int64_t> price = {};       // Of one agent for kPriceHours, in millionths.
  std::optional<std::uint32_t> count_max = {};  // The most agents that can be had.
  // What one more agent costs once, in millionths. It changes no run, and is not encoded.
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

// The number of new agents that a domain can take.
struct FreePlaces {
  std::string domain;
  std::uint32_t count = 0;

  friend bool operator==(const FreePlaces&, const FreePlaces&) = default;
};

// `rack-a-0007`, or the name from the trace. `index` counts within the class, from 0.
std::string agent_name(const AgentClass& agents, std::uint32_t index);
// Index of the agent with this name.
std::optional<std::uint32_t> find_agent(const AgentClass& agents, const std::string& name);

// Whether `domain` is `prefix` or a part of it: eu/a/r1 is in eu/a, but not in eu/a/r.
bool in_domain(const std::string& domain, const std::string& prefix);

}  // namespace meseta
