// Abilities are the features that an agent supports, as the agent has reported them. needs.hpp says
// which key of a services file needs which ability.
//
// An ability that the agent's report does not mention is unknown. For agents older than 0.4.0, all
// abilities are unknown. The scheduler then tries a launch on the agent, and learns from the
// result. The one exception is RegistryLogins, which these older agents are assumed to lack,
// because no launch would reveal that they let others use a private image.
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
  std::string_view name;  // The name of the ability in reports.
  // The words that follow an agent's name in a message if the agent lacks the ability, such as `has
  // no Docker` in `n1 has no Docker`.
  std::string_view lack_text;
};

// Returns the traits of all abilities, in the order of the enum Ability.
[[nodiscard]] std::span<const AbilityTraits> ability_traits();
[[nodiscard]] const AbilityTraits& traits_of(Ability ability);

struct Abilities {
  struct Lack {
    std::string why;
    // How to give the agent the ability. Empty if `why` already says that, or if the agent knows no
    // remedy.
    std::string remedy = {};

    friend bool operator==(const Lack&, const Lack&) = default;
  };

  std::set<Ability> has = {};
  std::map<Ability, Lack> lacks = {};
  // The user that the agent runs as. The agent can always run tasks as this user.
  std::string user = {};

  // Records whether the agent has the ability. If `is_present` is false, `lack` gives the
  // reason.
  void note(Ability ability, bool is_present, Lack lack);

  friend bool operator==(const Abilities&, const Abilities&) = default;
};

// ClusterAbilities holds the abilities of all connected agents. Agents with identical reports form
// one group, so questions about the whole cluster are cheap to answer. The object shares no memory
// with other objects, and any thread may read it.
struct ClusterAbilities {
  struct Group {
    Abilities abilities;
    std::size_t agents = 0;
    std::string hostname;  // The hostname of one agent in the group, for use in messages.
  };

  std::vector<Group> groups = {};
  std::map<AgentId, std::size_t> group_of = {};
  // True until the master has reported the agents' abilities for the first time.
  bool is_awaited = false;

  // Returns the abilities of the agent, or null if the agent registered after this list was made.
  [[nodiscard]] const Abilities* find(AgentId agent) const {
    const auto found = group_of.find(agent);
    return found == group_of.end() ? nullptr : &groups[found->second].abilities;
  }
};

// LimitedTeam says which frameworks count toward a team's resource limit, as TeamSettings does in
// the engine. It uses plain strings because it is passed between threads.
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

// A QuotaLimit is the limit for one resource that a quota sets for a role and the roles below it,
// or that a team has. It can also stand for a guarantee that the role is not using, which limits
// all other roles together.
struct QuotaLimit {
  std::string role;
  std::string resource;
  Quantity limit;
  // The amount that tasks and reservations use. Resources that are only offered do not count.
  Quantity used;
  // If this entry stands for a guarantee: the amount that is kept free for all guarantees together.
  // 0 for an ordinary limit.
  Quantity kept = {};
  // If this is the limit of a team: that team. `role` is then empty.
  LimitedTeam team = {};
  // For a team's limit: the amount that the team may be using on agents that have not reregistered
  // with a new leader yet.
  Quantity awaited = {};

  friend bool operator==(const QuotaLimit&, const QuotaLimit&) = default;
};

}  // namespace meseta::services
