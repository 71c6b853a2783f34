// AgentRankCache caches the ranks that a script has given to agents, keyed by the inputs that the
// script saw.
//
// Agents that look the same to the script share their ranks. An agent that has changed has a
// different key, so a cached rank is never stale and never has to be invalidated. When the cache is
// full, it is emptied completely.
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "engine/allocator/allocation_policy.hpp"
#include "engine/base/lookup.hpp"

namespace meseta::lua {

class AgentRankCache {
 public:
  struct Inputs {
    const AgentFacts* facts;  // The agent's facts, or null if the rank does not depend on them.
    const Quantities& total;
    const Resources& free;
    const PolicyTask* task;
  };

  // `ranks_max` must be at least 1.
  explicit AgentRankCache(std::size_t ranks_max) : ranks_max_(ranks_max) {}

  // Returns the cached rank for these inputs, or null if there is none. The pointer is valid until
  // the next call of add().
  [[nodiscard]] const Rank* find(const Inputs& question);
  void add(const Inputs& question, const Rank& rank);

 private:
  struct Agent {
    Quantities total;
    Quantities free;
    Cards cards;
    // The number of the agent's facts in `facts_`, or 0 if they are ignored.
    std::uint32_t facts = 0;

    friend bool operator==(const Agent&, const Agent&) = default;
  };
  struct Task {
    Resources resources;
    std::uint32_t cards = 0;

    friend bool operator==(const Task&, const Task&) = default;
  };
  struct Hash {
    using is_avalanching = void;

    std::size_t operator()(const AgentFacts& facts) const;
    std::size_t operator()(const Agent& agent) const;
    std::size_t operator()(const Task& task) const;
  };

  // These functions look up the numbers that identify a task, an agent and its facts, and assign a
  // new number to each value that they have not seen. Numbers begin at 1, and 0 stands for null.
  std::uint32_t number_of(const PolicyTask* task);
  std::uint64_t key_of(const Inputs& question);

  std::size_t ranks_max_;
  Lookup<AgentFacts, std::uint32_t, Hash> facts_;
  Lookup<Agent, std::uint32_t, Hash> agents_;
  Lookup<Task, std::uint32_t, Hash> tasks_;
  // The last agent and task that were looked up, with their numbers. This saves hash lookups,
  // because many agents are ranked for the same task, and equal agents often follow each other.
  Agent latest_agent_;
  std::uint32_t latest_agent_number_ = 0;
  Task latest_task_;
  std::uint32_t latest_task_number_ = 0;
  // The index in `ranks_` for each pair of agent number and task number.
  Lookup<std::uint64_t, std::uint32_t> rank_indexes_;
  std::vector<Rank> ranks_;
};

}  // namespace meseta::lua
