// KnownRanks is the table of the ranks that a script has given to agents, by what it saw.
//
// Agents that look the same to the script share their ranks. An agent that has changed looks
// different, so no rank is ever out of date, and none has to be removed. A full table is emptied.
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "engine/allocator/allocation_policy.hpp"
#include "engine/base/lookup.hpp"

namespace meseta::lua {

class KnownRanks {
 public:
  struct Question {
    const AgentFacts* facts;  // Null if they do not count.
    const Quantities& total;
    const Resources& free;
    const PolicyTask* task;
  };

  // `ranks_max` must be at least 1.
  explicit KnownRanks(std::size_t ranks_max) : ranks_max_(ranks_max) {}

  // Null if there is none. Valid until the next add().
  [[nodiscard]] const Rank* find(const Question& question);
  void add(const Question& question, const Rank& rank);

 private:
  struct Agent {
    Quantities total;
    Quantities free;
    Cards cards;
    std::uint32_t facts = 0;  // Their number.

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

  // These give a number to what is new. Numbers begin at 1, and 0 stands for null.
  std::uint32_t number_of(const PolicyTask* task);
  std::uint64_t key_of(const Question& question);

  std::size_t ranks_max_;
  Lookup<AgentFacts, std::uint32_t, Hash> facts_;
  Lookup<Agent, std::uint32_t, Hash> agents_;
  Lookup<Task, std::uint32_t, Hash> tasks_;
  // Many agents are ranked for one task, and equal ones often follow each other.
  Agent latest_agent_;
  std::uint32_t latest_agent_number_ = 0;
  Task latest_task_;
  std::uint32_t latest_task_number_ = 0;
  Lookup<std::uint64_t, std::uint32_t> places_;  // In `ranks_`, by the numbers of agent and task.
  std::vector<Rank> ranks_;
};

}  // namespace meseta::lua
