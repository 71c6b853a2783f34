// The table of needs says which ability of an agent each key of a services file needs. Placement,
// the conditions of services, the dry run and the table in the manual all read it.
//
// A row applies only if the key certainly needs the ability. A row that is too strict would keep a
// service from an agent on which earlier releases have run it.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "services/abilities/abilities.hpp"
#include "services/state.hpp"

namespace meseta::services {

struct KeyNeed {
  // An agent without the ability gets no instance if the need is essential. Otherwise it comes
  // after the agents in equally full places that have the ability.
  enum class Weight : std::uint8_t {
    Essential,
    Limit,      // An instance that starts without the ability has a warning for as long as it runs.
    Wanted,     // An instance has a warning while its agent lacks the ability.
    Preferred,  // An instance has no warning.
  };
  struct Question {
    const Service& service;
    const TaskSpec& task;
    const Abilities& agent;
  };

  std::string_view key;  // The key as users write it. Empty: every service has the need.
  Ability ability;
  Weight weight;
  bool met_by_docker;  // True if a task that runs in Docker does not need the ability.
  bool (*applies)(const Question&);
};

[[nodiscard]] std::span<const KeyNeed> key_needs();

// Returns true if the task joins a network that must have been configured on its agent.
[[nodiscard]] bool names_network(const TaskSpec& task);

// Returns true if the task is given to Docker on this agent.
[[nodiscard]] bool runs_in_docker(const TaskSpec& task, const Abilities& agent);

// Fitness is how well an agent meets the needs of a task.
struct Fitness {
  const KeyNeed* missing = nullptr;  // The first essential need that it does not meet, or null.
  // A bit for each other row of key_needs() that it does not meet. Of two agents that can run the
  // task, the one with the lower number is preferred.
  std::uint32_t unmet = 0;
};
[[nodiscard]] Fitness fitness_of(const KeyNeed::Question& question);
// This form is for an instance that has been launched, whose containerizer is known.
[[nodiscard]] Fitness fitness_of(const KeyNeed::Question& question, bool in_docker);

// Returns true if some agent could be unable to run the task.
[[nodiscard]] bool has_essential_needs(const Service& service, const TaskSpec& task);

// Returns the words that follow the name of the agent, such as `has no Docker (...)`, and a remedy.
// The agent must lack the ability.
[[nodiscard]] Abilities::Lack describe_lack(const KeyNeed& need, const TaskSpec& task,
                                            const Abilities& agent);

}  // namespace meseta::services
