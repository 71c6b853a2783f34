// Exclusions tracks, for each agent, the clients that are never offered that agent. The reasons
// are:
//
//     not whitelisted     the agent is not in the operator's whitelist, so no client is offered it
//     GPU agent           the agent has GPUs, and the client lacks the capability GPU_RESOURCES
//     remote region       the agent is not in the masters' region, and the client lacks the
//                         capability REGION_AWARE; an agent without a region is never remote
//     offer constraints   the client's offer constraints exclude the agent
//     allocation policy   the policy of a module does not admit the client (admissions.hpp)
//
// Agents with equal properties form a class. The clients that a class excludes are computed when
// the class is created, and again when a client's terms (role, capabilities and constraints)
// change. The hostname is not a property of the class, because each agent has its own. So
// constraints on hostnames are evaluated for each single agent, the first time that the agent is
// examined after a change of terms.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include "engine/allocator/admissions.hpp"
#include "engine/allocator/bits.hpp"
#include "engine/allocator/exclusion.hpp"
#include "engine/allocator/filters.hpp"
#include "engine/base/lookup.hpp"
#include "engine/base/slots.hpp"
#include "engine/base/text.hpp"
#include "engine/constraints/agent_facts.hpp"
#include "engine/constraints/constraint_filter.hpp"
#include "engine/resources/capabilities.hpp"

namespace meseta {

class Exclusions {
 public:
  struct Rules {
    bool filter_gpu_resources = true;  // If false, agents with GPUs are offered to all clients.
    Text region;                       // The region of the masters. If empty, no agent is remote.
  };
  struct Terms {
    Text role;
    Capabilities capabilities;
    // The client's offer constraints. Null if it has none.
    std::shared_ptr<ConstraintFilter> constraints;

    friend bool operator==(const Terms&, const Terms&) = default;
  };

  explicit Exclusions(Rules rules, PolicyInForce* policy = nullptr)
      : rules_(std::move(rules)), admissions_(policy) {}

  // Returns true if no client can be excluded from any agent, so that the caller can skip
  // excluded().
  [[nodiscard]] bool none() const {
    return restricted_.empty() && !whitelist_ && !admissions_.any();
  }

  // Returns the cache of the allocation policy's decisions. The caller must report new agent totals
  // and new clients to this cache, too.
  [[nodiscard]] Admissions& admissions() { return admissions_; }

  // Adds an agent, or updates a known agent. `gpus` is true if the agent has GPUs.
  void set_agent(AgentSlot agent, const AgentFacts& facts, bool gpus);
  void set_gpus(AgentSlot agent, bool gpus);
  void remove_agent(AgentSlot agent);
  // Returns the agent's hostname, attributes and domain. The result is valid until the next call.
  [[nodiscard]] const AgentFacts& facts(AgentSlot agent);
  void prefetch_facts(AgentSlot agent) const { agents_[agent].hostname.prefetch(); }
  // Returns the agent that has this hostname. Returns kNoSlot if no agent has it, and no value if
  // several agents have it.
  [[nodiscard]] std::optional<AgentSlot> only_agent_called(const Text& hostname);

  // Adds a client, or updates a known client. Returns true if the change may have lifted the
  // client's exclusion from some agent.
  bool set_client(ClientSlot client, const Terms& terms);
  void drop_client(ClientSlot client);

  // Replaces the whitelist. If `hostnames` is absent, all agents are whitelisted. Returns the
  // agents that this call has newly whitelisted.
  std::vector<AgentSlot> set_whitelist(const std::optional<std::vector<Text>>& hostnames);

  // Returns the clients that are excluded from the agent. The result is valid until the next call.
  [[nodiscard]] const Bits& excluded(AgentSlot agent);

  // Returns a number that identifies the agent's class, which is the group of agents with equal
  // properties.
  [[nodiscard]] Slot class_of(AgentSlot agent) const { return agents_[agent].class_index; }

  // Returns the reason why the client is excluded from the agent, or no value if it is not
  // excluded. If several reasons apply, returns the first in the order of the enum Exclusion.
  [[nodiscard]] std::optional<Exclusion> why(ClientSlot client, AgentSlot agent);

 private:
  struct Kind {
    AgentFacts facts;  // The agents' facts, with an empty hostname.
    bool gpus = false;
    bool whitelisted = true;

    friend bool operator==(const Kind&, const Kind&) = default;
  };
  struct Hash {
    using is_avalanching = void;
    std::size_t operator()(const Kind& kind) const;
  };
  struct Class {
    // The properties that the agents of the class share. facts() temporarily stores the hostname of
    // the agent that is being checked here.
    Kind kind;
    std::uint32_t agents = 0;
    // The clients that are excluded from all agents of the class. Offer constraints that mention
    // hostnames are not evaluated for this set.
    Bits excluded;
  };
  struct Agent {
    Slot class_index = kNoSlot;  // The index of the agent's class in `classes_`.
    Text hostname;
    std::uint64_t version = 0;  // The value of `terms_version_` for which `excluded` was computed.
    // All clients that their terms exclude from this agent, including by constraints on hostnames.
    Bits excluded;
  };

  [[nodiscard]] bool restricts(const Terms& terms) const;
  [[nodiscard]] bool whitelisted(const Text& hostname) const;
  [[nodiscard]] const Bits& excluded_by_terms(AgentSlot agent);
  Slot acquire(Kind kind);
  void release(Slot slot);
  void move(AgentSlot agent, Kind kind);
  [[nodiscard]] std::optional<Exclusion> rule_exclusion(const Terms& terms, const Kind& kind) const;
  // Returns true if the client is excluded from all agents of a class with these properties.
  [[nodiscard]] bool excludes(ClientSlot client, const Kind& kind) const;

  Rules rules_;
  std::optional<Lookup<Text, bool>> whitelist_;
  std::vector<Agent> agents_;
  // Maps a hostname to its agent, or to no value if several agents have the hostname. The map is
  // built on first use, and discarded when an agent changes.
  std::optional<Lookup<Text, std::optional<AgentSlot>>> by_hostname_;
  std::vector<Class> classes_;
  std::vector<Slot> spare_;  // The unused indexes in `classes_`.
  Lookup<Kind, Slot, Hash> classes_by_kind_;
  std::vector<Terms> terms_;  // The terms of each client, by client slot.
  Bits clients_;
  Bits restricted_;        // The clients whose terms could exclude them from some agent.
  Bits host_constrained_;  // The clients in `restricted_` that have constraints on hostnames.
  // A version number that increases with each change of terms that can affect exclusions.
  std::uint64_t terms_version_ = 1;
  Admissions admissions_;
  // The storage for the result of excluded() when an allocation policy decides on admissions.
  Bits excluded_;
};

}  // namespace meseta
