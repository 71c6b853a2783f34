// OfferDiagnosis is the answer to the question: why does a framework or a role get no offers?
//
// A query is about a framework in one or all of its roles, about a role and the roles below it, or
// about a demand: the resources that a client wants on a single agent. A client is a framework in
// one role. For each client and agent the diagnosis names the first obstacle, in the order of
// OfferObstacle, which is the order of the allocator's own checks. Where there is no obstacle, it
// tells when an allocation run looks at the agent and which client comes first then.
//
// Agents with the same total that exclude the same clients are listed together, largest group
// first, with one agent as the example: the one whose obstacle ends first, or the lowest id.
// Each grant changes the order of clients, so of the next run only the first grant is certain.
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

// "Wanted" is the client's shapes if it has any, else the query's demand and the smallest offer.
enum class OfferObstacle : std::uint8_t {
  NotConnected,  // The first three are obstacles of the client. Agents are not examined then.
  NotSubscribed,
  Suppressed,
  // Obstacles of the agent, independent of what is free there. See exclusions.hpp.
  Deactivated,
  NotWhitelisted,
  GpuAgent,
  RemoteRegion,
  Constraints,
  Policy,
  // Not enough resources for what is wanted.
  TooSmall,       // The agent's total is less, so it never fits.
  NothingFree,    // Nothing of the agent is free.
  TooLittleFree,  // Too little of it is free.
  Reserved,       // Too little of it is free and not reserved for other roles.
  Unusable,       // Too little is left, as the client lacks a capability to use the rest.
  // The client was offered the resources before.
  Refused,          // A filter of the client holds. See filters.hpp.
  RecentlyOffered,  // It was offered a part of the agent in this interval. See turns.hpp.
  // The offer would be cut below what is wanted.
  Limit,     // By the limit of its team, or the quota limit of the role or of a role above it.
  MaxOffer,  // By the maximum size of an offer.
  Headroom,  // By resources held for the quota guarantees of other roles.
  // No obstacle but time and other clients.
  Waits,        // No run examines the agent yet.
  OthersFirst,  // A run now would offer the agent to another client first.
  RandomOrder,  // A run now might offer the agent to another client first.
  None,         // A run now would offer the agent to this client first.
  DemandMet,    // Of the client, like the first three: its demand wants no more copies.
  HadAPart [[deprecated("use RecentlyOffered")]] = RecentlyOffered,
  GreatestOffer [[deprecated("use MaxOffer")]] = MaxOffer,
  ByLot [[deprecated("use RandomOrder")]] = RandomOrder
};

// A phrase such as `not enough free`.
[[nodiscard]] std::string_view to_string(OfferObstacle obstacle);

// An amount of one resource that limits a role or a team, or is guaranteed to a role.
struct RoleAmount {
  Text role;  // Empty for the limit of a team.
  ResourceName name;
  Quantity amount;
  Text team = {};  // Empty for a quota.

  friend bool operator==(const RoleAmount&, const RoleAmount&) = default;
};

struct ObstacleDetails {
  OfferObstacle kind = OfferObstacle::None;
  Quantities there;  // The resources that remain. Set from TooSmall to Unusable, Limit to Headroom.
  Quantities lacking;              // What the demand misses of them.
  Capabilities needed;             // Unusable: the capabilities that the client lacks.
  std::vector<RoleAmount> bounds;  // Limit: the limits reached. Headroom: for each resource, one
                                   // role with an unsatisfied guarantee.
  std::optional<Time> when;        // Refused, RecentlyOffered: the last instant of the obstacle.
                                   // From Waits on: the next run that examines the agent.
  FrameworkId first;               // OthersFirst: the client that comes first.
  Text first_role;

  friend bool operator==(const ObstacleDetails&, const ObstacleDetails&) = default;
};

// Agents with the same total, attributes and domain that a client cannot get for the same reason.
struct SimilarAgents {
  Resources total;
  std::uint32_t agents = 0;
  AgentId example;
  ObstacleDetails obstacle;  // The obstacle at the example.
};

// All agents that one client cannot get for one reason.
struct ObstacleSummary {
  OfferObstacle kind = OfferObstacle::None;
  std::uint32_t agents = 0;
  std::vector<SimilarAgents> classes;
  std::uint32_t classes_left = 0;  // The number of groups that are not listed.
};

struct ClientDiagnosis {
  FrameworkId framework;
  Text role;
  std::vector<OfferObstacle> own;    // Obstacles of the client itself, in order.
  std::vector<RoleAmount> at_limit;  // Quota limits that leave only reserved resources to it.
  bool blocked = false;              // Its resources do not count for its roles. See blocked.cpp.
  std::vector<ObstacleSummary> reasons;  // In the order of obstacles.
  bool paused = false;                   // The allocator makes no runs at present.
  std::optional<Time> next;  // The next run that could offer it something, as things are.
  bool on_demand = false;
};

struct OfferDiagnosisQuery {
  static constexpr std::uint32_t kListedMax = 1000;

  std::optional<FrameworkId> framework;  // Absent: every framework in the role or below it.
  std::optional<Text> role;              // Absent: every role of the framework.
  std::optional<AgentId> agent;          // Absent: every agent.
  Quantities demand;                     // Empty: any offer.
  std::uint32_t classes_max = 8;         // Groups listed for each obstacle, 1 to kListedMax.
  std::uint32_t clients_max = 16;        // Clients listed, 1 to kListedMax.
};

struct OfferDiagnosis {
  std::vector<ClientDiagnosis> clients;  // By role and framework. Empty: none is subscribed.
  std::uint32_t clients_left = 0;        // The number of clients that are not listed.
};

// How far a diagnosis in steps has come. Only the allocator reads and changes it.
struct DiagnosisProgress {
  struct Findings {
    // By obstacle, then by the class of exclusions and the total.
    std::map<OfferObstacle, std::map<std::pair<std::uint32_t, Resources>, SimilarAgents>> groups;
    std::optional<Time> next;
    std::size_t slots = 0;  // The agents in so many slots are counted.
  };

  std::map<std::pair<FrameworkId, Text>, Findings> clients;
};

// The names of frameworks and agents in a printed diagnosis. By default these are their ids.
class DiagnosisNames {
 public:
  DiagnosisNames() = default;
  DiagnosisNames(const DiagnosisNames&) = delete;
  DiagnosisNames& operator=(const DiagnosisNames&) = delete;
  virtual ~DiagnosisNames() = default;

  [[nodiscard]] virtual std::string of(FrameworkId framework) const { return to_string(framework); }
  [[nodiscard]] virtual std::string of(AgentId agent) const { return to_string(agent); }
};

// The diagnosis as text for operators.
[[nodiscard]] std::vector<std::string> lines(const OfferDiagnosis& answer, Time now,
                                             const DiagnosisNames& names);

}  // namespace meseta
