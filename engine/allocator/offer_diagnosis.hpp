// OfferDiagnosis is the answer to the question: why does a framework or a role get no offers?
//
// A query is about a framework in one or all of its roles, or about a role and the roles below it.
// It can also name a demand: the resources that a client wants on a single agent. A client is a
// framework in one role. For each client and agent, the diagnosis names the first obstacle in the
// order of OfferObstacle, which is the order of the allocator's own checks. If there is no
// obstacle, the diagnosis says when an allocation run will examine the agent, and which client
// would get the agent first.
//
// Agents that have the same total resources and exclude the same clients are listed as one group,
// and the largest group comes first. Each group has one agent as its example: the agent whose
// obstacle ends first, or else the agent with the lowest id. Each grant changes the order of
// clients, so the diagnosis can only predict the first grant of the next run.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "engine/base/id.hpp"
#include "engine/base/time.hpp"
#include "engine/resources/capabilities.hpp"
#include "engine/resources/resources.hpp"

namespace meseta {

// The reason why an agent is not offered to a client. Below, "what the client wants" means the
// shapes of the client's demand if it has one. Otherwise it means the query's `demand` and the
// minimum offer size.
enum class OfferObstacle : std::uint8_t {
  // The first three obstacles concern the client itself. If one of them applies, no agent is
  // examined.
  NotConnected,
  NotSubscribed,
  Suppressed,
  // These obstacles concern the agent, regardless of its free resources. See exclusions.hpp.
  Deactivated,
  NotWhitelisted,
  GpuAgent,
  RemoteRegion,
  Constraints,
  Policy,
  // These obstacles mean that the agent has too few resources for what the client wants.
  TooSmall,       // Even the agent's total resources are too few.
  NothingFree,    // The agent has no free resources.
  TooLittleFree,  // The agent has too few free resources.
  Reserved,       // Enough resources are free, but too many of them are reserved for other roles.
  // Enough resources are free, but the client lacks a capability that it needs to use some of them.
  Unusable,
  // These obstacles mean that the client was offered the resources before.
  Refused,  // One of the client's filters rejects the offer. See filters.hpp.
  // The client was already offered a part of the agent in this allocation interval. See turns.hpp.
  RecentlyOffered,
  // These obstacles would reduce the offer to less than the client wants.
  Limit,     // The limit of the client's team, of its role or of a parent role reduces the offer.
  MaxOffer,  // The offer is reduced by the maximum offer size.
  Headroom,  // The offer is reduced to keep resources free for the quota guarantees of other roles.
  // With these values the agent can be offered, but the client may have to wait for an allocation
  // run or for other clients.
  Waits,        // No allocation run is due for the agent yet.
  OthersFirst,  // A run at this time would offer the agent to another client first.
  // The order of clients is random, so a run at this time might offer the agent to another client
  // first.
  RandomOrder,
  None,  // A run at this time would offer the agent to this client first.
  // The client's demand wants no more copies. Like the first three obstacles, this concerns the
  // client itself.
  DemandMet,
  HadAPart [[deprecated("use RecentlyOffered")]] = RecentlyOffered,
  GreatestOffer [[deprecated("use MaxOffer")]] = MaxOffer,
  ByLot [[deprecated("use RandomOrder")]] = RandomOrder
};

// Returns a short phrase for the obstacle, such as `not enough free`.
[[nodiscard]] std::string_view to_string(OfferObstacle reason);

// An amount of one resource that is either the limit of a role or a team, or a part of a role's
// quota guarantee.
struct RoleAmount {
  Text role;  // The role that has the limit or the guarantee. Empty for the limit of a team.
  ResourceName name;
  Quantity amount;
  Text team = {};  // The team that has the limit. Empty if the amount belongs to a role's quota.

  friend bool operator==(const RoleAmount&, const RoleAmount&) = default;
};

struct ObstacleDetails {
  OfferObstacle kind = OfferObstacle::None;
  // The resources that are available to the client despite the obstacle. Set for the kinds from
  // TooSmall to Unusable, and from Limit to Headroom.
  Quantities there;
  Quantities lacking;   // The amounts by which `there` falls short of the demand.
  Capabilities needed;  // If `kind` is Unusable, the capabilities that the client lacks.
  // If `kind` is Limit, the limits that are reached. If `kind` is Headroom, one role with an
  // unsatisfied guarantee for each withheld resource.
  std::vector<RoleAmount> bounds;
  // If `kind` is Refused or RecentlyOffered, the time until which the obstacle applies. For the
  // kinds from Waits on, the time of the next run that examines the agent.
  std::optional<Time> when;
  FrameworkId first;  // If `kind` is OthersFirst, the framework that would get the agent first.
  Text first_role;

  friend bool operator==(const ObstacleDetails&, const ObstacleDetails&) = default;
};

// A group of agents that have the same total resources, attributes and domain, and that a client is
// not offered for the same reason.
struct SimilarAgents {
  Resources total;
  std::uint32_t agents = 0;
  AgentId example;
  ObstacleDetails obstacle;  // The details of the obstacle on the agent `example`.
};

// A summary of all agents that a client is not offered because of one kind of obstacle.
struct ObstacleSummary {
  OfferObstacle kind = OfferObstacle::None;
  std::uint32_t agents = 0;
  std::vector<SimilarAgents> classes;
  std::uint32_t classes_left = 0;  // The number of further groups that are omitted from `classes`.
};

struct ClientDiagnosis {
  FrameworkId framework;
  Text role;
  // The obstacles that concern the client itself, in the order of OfferObstacle.
  std::vector<OfferObstacle> own;
  // The quota limits and team limits that the client has reached, so that it can only be offered
  // reserved resources.
  std::vector<RoleAmount> at_limit;
  // True if the client cannot be offered anything. Its resources then do not count for the shares
  // of its roles. See blocked.cpp.
  bool blocked = false;
  // The agents, grouped by obstacle, in the order of OfferObstacle.
  std::vector<ObstacleSummary> reasons;
  bool paused = false;  // True if the allocator is paused and therefore makes no offers.
  // The time of the next allocation run that could offer the client something, if nothing else
  // changes.
  std::optional<Time> next;
  bool on_demand = false;
};

struct OfferDiagnosisQuery {
  static constexpr std::uint32_t kListedMax = 1000;

  // The framework to diagnose. If absent, all frameworks in `role` and its sub-roles are diagnosed.
  std::optional<FrameworkId> framework;
  // The role to diagnose. If absent, all roles of `framework` are diagnosed.
  std::optional<Text> role;
  std::optional<AgentId> agent;  // The agent to examine. If absent, all agents are examined.
  Quantities demand;  // The amounts that an offer must have. If empty, any offer is enough.
  // The maximum number of agent groups that are listed for each obstacle, from 1 to kListedMax.
  std::uint32_t classes_max = 8;
  // The maximum number of clients that are listed, from 1 to kListedMax.
  std::uint32_t clients_max = 16;
};

struct OfferDiagnosis {
  // The diagnosis of each client, sorted by role and framework. Empty if no subscribed framework
  // matches the query.
  std::vector<ClientDiagnosis> clients;
  std::uint32_t clients_left = 0;  // The number of further clients that are omitted from `clients`.
};

// The intermediate state that diagnose_step() keeps between calls. Only the allocator reads and
// changes it.
struct DiagnosisProgress {
  struct Findings {
    // The agents examined so far, grouped first by obstacle, and then by the pair of
    // Exclusions::class_of() and total resources.
    std::map<OfferObstacle, std::map<std::pair<std::uint32_t, Resources>, SimilarAgents>> groups;
    std::optional<Time> next;
    // The number of agent slots that have been examined so far. The next step continues at this
    // slot.
    std::size_t slots = 0;
  };

  std::map<std::pair<FrameworkId, Text>, Findings> clients;
};

// Supplies the names under which a printed diagnosis shows frameworks and agents. By default, the
// names are the ids.
class DiagnosisNames {
 public:
  DiagnosisNames() = default;
  DiagnosisNames(const DiagnosisNames&) = delete;
  DiagnosisNames& operator=(const DiagnosisNames&) = delete;
  virtual ~DiagnosisNames() = default;

  [[nodiscard]] virtual std::string of(FrameworkId framework) const { return to_string(framework); }
  [[nodiscard]] virtual std::string of(AgentId agent) const { return to_string(agent); }
};

// Formats the diagnosis as lines of text for operators.
[[nodiscard]] std::vector<std::string> lines(const OfferDiagnosis& answer, Time now,
                                             const DiagnosisNames& names);

}  // namespace meseta
