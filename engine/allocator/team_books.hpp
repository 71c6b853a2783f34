// TeamBooks counts the resources of each team that has a limit, and computes how much more the team
// may get. For a team t:
//
//     consumed(t)  the reservations that t has made, in use or not, and all other scalars that its
//                  clients use or are offered, in any role
//     awaited      the total resources of the agents that have not yet reregistered with a new
//                  leader. Any team may be using any part of these resources
//     remaining(t) limit - consumed - awaited, at least 0
//
// A reservation belongs to a team if one of the team's principals has made it, or if it is a
// service's volume in the role of one of the team's namespaces. A shared volume is not charged to
// the clients that use it. Instead it counts as a reservation of the team that has created it.
//
//  1. Teams can be set at any time. The allocator knows how much each client holds, but not who
//     has reserved those resources. So this class always tracks the reservations that could belong
//     to some team, even while there are no teams.
//  2. A charge or a discharge costs one addition for each limited team that the client is in.
//
// This class enforces nothing itself. The allocator offers a client no more than remaining()
// allows, and the master rescinds offers when remaining() shrinks (master/team_limits.hpp).
#pragma once

#include <cstdint>
#include <map>
#include <span>
#include <utility>
#include <vector>

#include "engine/allocator/limits.hpp"
#include "engine/base/id.hpp"
#include "engine/base/result.hpp"
#include "engine/resources/resources.hpp"
#include "engine/resources/team_settings.hpp"

namespace meseta {

inline constexpr std::size_t kTeamsMax = 1'024;

// Returns an error if there are too many teams, if a team's name is empty or listed twice, if a
// principal or a namespace is empty, or if a limit is invalid.
[[nodiscard]] Result<void> validate_teams(std::span<const TeamSettings> teams);

class TeamBooks {
 public:
  using Client = std::uint32_t;

  struct Team {
    TeamSettings terms;
    Limits limits;
    Quantities consumed;

    [[nodiscard]] bool has_reserved(const ReservationStack& stack) const;
    // Returns the scalars in `resources` that count as reservations of the team.
    [[nodiscard]] Quantities reserved_in(const Resources& resources) const;
    // Returns the part of `resources` that counts against the team's limit when one of its clients
    // uses or is offered these resources. The team's own reservations and shared volumes are left
    // out, because they are counted separately.
    [[nodiscard]] Resources counted_in(const Resources& resources) const;
  };

  // Replaces the teams. `teams` must pass validate_teams(). Afterwards the caller must enroll all
  // clients again, and pass the totals of all agents to count_reserved() again.
  void set(std::span<const TeamSettings> teams);
  // Makes the client a member of the limited teams that own its framework (see
  // TeamSettings::has_framework()), and removes it from other teams. `held` must be the sum of the
  // scalars that are currently charged to the client, without shared volumes.
  void enroll(Client client, const Text& principal, const Text& space, const Quantities& held);
  void drop_client(Client client);  // Forgets a client. The client must hold no resources.

  // These functions add or subtract resources that a client is offered or uses.
  void charge(Client client, const Resources& resources);
  void discharge(Client client, const Resources& resources);
  // These overloads add or subtract only unreserved, non-revocable scalars. The caller must pass
  // all other resources to count_special_entries().
  void charge(Client client, const Quantities& ordinary);
  void discharge(Client client, const Quantities& ordinary);
  // Charges the reserved and the revocable scalars in `resources` to the client's teams, or
  // discharges them if `add` is false. Shared volumes are skipped.
  void count_special_entries(Client client, const Resources& resources, bool add);
  // Charges the reservations in `total` to the teams that made them, or discharges them if `add` is
  // false. `total` is all or a part of an agent's total resources.
  void count_reserved(const Resources& total, bool add);

  void await_agent(AgentId agent, const Resources& total);
  // Undoes await_agent(). Returns false if the agent was not awaited.
  bool stop_awaiting(AgentId agent);
  [[nodiscard]] const Quantities& awaited() const { return awaited_; }

  [[nodiscard]] bool any() const { return !limited_.empty(); }
  [[nodiscard]] const std::vector<Team>& limited() const { return limited_; }
  // Returns the team that has this principal, whether or not the team has a limit. Returns null if
  // no team has the principal.
  [[nodiscard]] const TeamSettings* team_of(const Text& principal) const;
  // Returns the limited teams that the client is in, as indexes into limited().
  [[nodiscard]] std::span<const std::uint32_t> teams_of(Client client) const {
    if (client >= clients_.size()) return {};
    return clients_[client].teams;
  }
  [[nodiscard]] bool is_limited(Client client) const { return any() && !teams_of(client).empty(); }

  [[nodiscard]] Limits remaining(const Team& team) const;
  // Returns how much more the client may get: for each resource, the minimum of remaining() over
  // the client's teams.
  [[nodiscard]] Limits remaining(Client client) const;
  // Returns by how much the team exceeds its limit, assuming that the team uses all resources of
  // the agents that have not reregistered yet.
  [[nodiscard]] Quantities excess(const Team& team) const;
  // Returns `offer`, reduced so that it is within the limits of all the client's teams.
  [[nodiscard]] Resources cut_to_limits(Client client, Resources offer) const;
  [[nodiscard]] bool admits(Client client, const Resources& offer) const;
  // Returns true if one of the client's teams exceeds its limit for a resource to which `held`
  // contributes.
  [[nodiscard]] bool exceeds(Client client, const Resources& held) const;

  // Records that a team's consumption may have increased other than through an offer, so that the
  // team may exceed its limit.
  void note_growth() { has_grown_ = any(); }
  // Returns true if a team's consumption may have increased other than through an offer since the
  // last call.
  [[nodiscard]] bool take_growth() { return std::exchange(has_grown_, false); }

 private:
  // Compares reservation stacks only by the fields that Team::has_reserved() reads. So stacks that
  // differ only in other labels share one map entry.
  struct ByReserver {
    bool operator()(const ReservationStack& a, const ReservationStack& b) const;
  };

  struct Holdings {
    std::vector<std::uint32_t> teams;
    // The client's reserved scalars whose reservation could belong to a team, by reservation stack.
    // An entry's amount can be empty.
    std::map<ReservationStack, Quantities, ByReserver> reserved;
  };

  [[nodiscard]] Holdings& holdings_of(Client client);
  [[nodiscard]] Quantities& reserved_sum(Client client, const ReservationStack& stack);

  std::vector<TeamSettings> all_;
  // Maps a principal to the index of its team in `all_`.
  std::map<Text, std::uint32_t> by_principal_;
  std::vector<Team> limited_;
  // The holdings of each client, by client slot. A client beyond the end of the vector has no
  // holdings.
  std::vector<Holdings> clients_;
  std::map<AgentId, Quantities> awaited_agents_;
  Quantities awaited_;
  bool has_grown_ = false;
};

inline void TeamBooks::charge(Client client, const Quantities& ordinary) {
  if (!any()) return;
  for (const std::uint32_t team : teams_of(client)) limited_[team].consumed += ordinary;
}

inline void TeamBooks::discharge(Client client, const Quantities& ordinary) {
  if (!any()) return;
  for (const std::uint32_t team : teams_of(client)) limited_[team].consumed -= ordinary;
}

}  // namespace meseta
