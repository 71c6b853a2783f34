// The table of needs says, for each key of a services file, which ability an agent must have for
// that key. Placement, the conditions of services, the dry run and the table in the manual all read
// this table.
//
// A row must apply only if the key certainly needs the ability. A row that is too strict would keep
// a service off an agent on which earlier releases ran it.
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
  // Says how important a need is. If the need is Essential, an agent without the ability gets no
  // instance. Otherwise such an agent is only ranked lower than the agents that have the ability
  // and whose places have equally many instances.
  enum class Importance : std::uint8_t {
    Essential,
    // An instance that starts on an agent without the ability shows a warning for as long as the
    // instance runs.
    Limit,
    Wanted,     // An instance shows a warning for as long as its agent lacks the ability.
    Preferred,  // An instance on an agent without the ability shows no warning.
  };
  struct Query {
    const Service& service;
    const TaskSpec& task;
    const Abilities& agent;
  };

  // The key as users write it in a services file. Empty if every service has this need.
  std::string_view key;
  Ability ability;
  Importance importance;
  bool met_by_docker;  // True if a task that runs in Docker does not need the ability.
  bool (*applies)(const Query&);
};

[[nodiscard]] std::span<const KeyNeed> key_needs();

// Returns true if the task joins a network that must have been configured on its agent.
[[nodiscard]] bool names_network(const TaskSpec& task);

// Returns true if this agent would run the task in Docker.
[[nodiscard]] bool runs_in_docker(const TaskSpec& task, const Abilities& agent);

// Fitness describes how well an agent meets the needs of a task.
struct Fitness {
  // The first essential need that the agent does not meet, or null if the agent can run the task.
  const KeyNeed* missing = nullptr;
  // A bit set with one bit for each non-essential row of key_needs() that the agent does not meet.
  // If two agents can both run the task, the agent with the lower value is preferred.
  std::uint32_t unmet = 0;
};
[[nodiscard]] Fitness fitness_of(const KeyNeed::Query& question);
// Returns how well the agent suits an instance that has already been launched, for which it is
// known whether it runs in Docker.
[[nodiscard]] Fitness fitness_of(const KeyNeed::Query& question, bool in_docker);

// Returns true if the task needs an ability that some agents may lack, and cannot run without that
// ability.
[[nodiscard]] bool has_essential_needs(const Service& service, const TaskSpec& task);

// Returns the words that follow the agent's name in a message, such as `has no Docker (...)`, and a
// remedy. The agent must lack the ability that `need` names.
[[nodiscard]] Abilities::Lack describe_lack(const KeyNeed& need, const TaskSpec& task,
                                            const Abilities& agent);

}  // namespace meseta::services
