// Abilities are what an agent can do, as the agent has reported it. needs.hpp says which key of a
// services file needs which ability.
//
// An ability that a report does not name is unknown, as all are for agents before 0.4.0. The
// scheduler then tries the agent, and learns from the launch. Only RegistryLogins counts as lacking
// on those agents, because no launch would show that they share a private image.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "engine/base/id.hpp"
#include "engine/resources/quantity.hpp"

namespace meseta::services {

// To add an ability, add a row in abilities.cpp, and let the agent report it.
enum class Ability : std::uint8_t {
  Docker,
  DockerEngine,
  Images,
  Mounts,
  Networks,
  PrivateNetwork,
  OtherUsers,
  Secrets,
  ProcessLimits,
  SharedMemory,
  MemoryLimit,
  IsolatedCommands,
  CpuCgroup,
  DiskLimit,
  Conntrack,
  ImageChecks,
  OwnExits,
  ProcessCount,
  HostNames,
  NetworkParts,
  RegistryLogins,
  WorkingDisk,
};

struct AbilityTraits {
  Ability ability;
  std::string_view word;  // The name of the ability in reports.
  std::string_view lack;  // It follows the name of an agent, as in `n1 has no Docker`.
};

// The rows are in the order of Ability.
[[nodiscard]] std::span<const AbilityTraits> ability_traits();
[[nodiscard]] const AbilityTraits& traits_of(Ability ability);

struct Abilities {
  struct Lack {
    std::string why;
    std::string remedy = {};  // Empty if `why` says what to do, or if the agent knows no remedy.

    friend bool operator==(const Lack&, const Lack&) = default;
  };

  std::set<Ability> has = {};
  std::map<Ability, Lack> lacks = {};
  std::string user = {};  // The agent runs as this user, so its tasks always can too.

  // Records that the agent has the ability, or else why it lacks it.
  void note(Ability ability, bool is_present, Lack lack);

  friend bool operator==(const Abilities&, const Abilities&) = default;
};

// The abilities of all connected agents. Agents with equal reports form a group, so a question
// about the whole cluster costs little. It shares no memory, and any thread may read it.
struct ClusterAbilities {
  struct Group {
    Abilities abilities;
    std::size_t agents = 0;
    std::string hostname;  // The name of one of the agents.
  };

  std::vector<Group> groups = {};
  std::map<AgentId, std::size_t> group_of = {};
  bool is_awaited = false;  // True until the master has answered for the first time.

  // Returns null for an agent that has registered after this list was made.
  [[nodiscard]] const Abilities* find(AgentId agent) const {
    const auto found = group_of.find(agent);
    return found == group_of.end() ? nullptr : &groups[found->second].abilities;
  }
};

// LimitedTeam says which frameworks count for a team's limit, as TeamTerms do. It has plain
// strings, because it passes between threads.
struct LimitedTeam {
  std::string name;
  std::vector<std::string> principals;
  std::vector<std::string> namespaces;

  [[nodiscard]] bool has_framework(std::string_view principal, std::string_view space) const {
    return std::ranges::count(principals, principal) > 0 ||
           std::ranges::count(namespaces, space) > 0;
  }
  friend bool operator==(const LimitedTeam&, const LimitedTeam&) = default;
};

// The limit that a quota sets for one resource of a role and of the roles below it. A guarantee
// that the role does not use sets a limit for all other roles together.
struct QuotaLimit {
  std::string role;
  std::string resource;
  Quantity limit;
  Quantity used;       // By tasks and reservations. Offers do not count.
  Quantity kept = {};  // For a guarantee: what is kept free for all guarantees. 0 for a limit.
  // These are set in place of `role` for the limit of a team.
  LimitedTeam team = {};
  Quantity awaited = {};  // What the team may use on agents that a new leader has not heard from.

  friend bool operator==(const QuotaLimit&, const QuotaLimit&) = default;
};

}  // namespace meseta::services
