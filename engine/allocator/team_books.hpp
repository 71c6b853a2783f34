// TeamBooks count what each team with a limit holds, and say how much more it may get.
//
//     consumed(t)  the reservations that t has made, in use or not, and all other scalars that its
//                  clients use or are offered, in any role
//     awaited      the totals of the agents that a new leader has not heard from. Any part of them
//                  may be in use by any team
//     room(t)      limit - consumed - awaited, at least 0
//
// A team has made a reservation if one of its principals has, or if the reservation is a volume of
// a service in the role of one of its namespaces. A shared volume is not consumed by its users, so
// it counts as a reservation of the team that has created it.
//
//  1. Teams can be set at any time. The allocator knows how much each client holds, but not who
//     has reserved those resources. So the books always count the reservations that some team could
//     have made.
//  2. A charge or a discharge costs one addition for each limited team that the client is in.
//
// The books do not enforce anything. The allocator offers a client no more than its room, and the
// master rescinds offers when the room shrinks (master/team_limits.hpp).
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
#include "engine/resources/team_terms.hpp"

namespace meseta {

inline constexpr std::size_t kTeamsMax = 1'024;

// Refuses too many teams, a name that is empty or listed twice, and invalid limits.
[[nodiscard]] Result<void> validate_teams(std::span<const TeamTerms> teams);

class TeamBooks {
 public:
  using Client = std::uint32_t;

  struct Team {
    TeamTerms terms;
    Limits limits;
    Quantities consumed;

    [[nodiscard]] bool has_reserved(const ReservationStack& stack) const;
    // Returns the scalars that count as reservations of the team.
    [[nodiscard]] Quantities reserved_in(const Resources& resources) const;
    // Returns the part that counts when a client of the team uses it or is offered it.
    [[nodiscard]] Resources counted_in(const Resources& resources) const;
  };

  // Replaces the teams, which validate_teams() must accept. Afterwards the caller must enroll all
  // clients again, and pass the totals of all agents to count_reserved() again.
  void set(std::span<const TeamTerms> teams);
  // Moves a client into the limited teams of its owner; see TeamTerms::has_framework(). `held` must
  // be the sum of the scalars that are charged for the client now, without shared volumes.
  void enroll(Client client, const Text& principal, const Text& space, const Quantities& held);
  void drop_client(Client client);  // The client must hold nothing.

  // These count resources that a client is offered or uses.
  void charge(Client client, const Resources& resources);
  void discharge(Client client, const Resources& resources);
  // These count only ordinary scalars. The caller passes the rest to count_special_entries().
  void charge(Client client, const Quantities& ordinary);
  void discharge(Client client, const Quantities& ordinary);
  // Adds the reserved and the revocable scalars except shared volumes, or subtracts them if `add`
  // is false.
  void count_special_entries(Client client, const Resources& resources, bool add);
  // Adds the reservations in a part of an agent's total, or subtracts them if `add` is false.
  void count_reserved(const Resources& total, bool add);

  void await_agent(AgentId agent, const Resources& total);
  bool stop_awaiting(AgentId agent);  // Returns true if the agent was awaited.
  [[nodiscard]] const Quantities& awaited() const { return awaited_; }

  [[nodiscard]] bool any() const { return !limited_.empty(); }
  [[nodiscard]] const std::vector<Team>& limited() const { return limited_; }
  // Returns the team that has this principal, with or without a limit. Returns null if none has.
  [[nodiscard]] const TeamTerms* team_of(const Text& principal) const;
  // Returns indexes into limited().
  [[nodiscard]] std::span<const std::uint32_t> teams_of(Client client) const {
    if (client >= clients_.size()) return {};
    return clients_[client].teams;
  }
  [[nodiscard]] bool is_limited(Client client) const { return any() && !teams_of(client).empty(); }

  [[nodiscard]] Limits room(const Team& team) const;
  [[nodiscard]] Limits room(Client client) const;  // The least room of all its teams.
  // Returns by how much the team is above its limit, if the awaited agents count as its own.
  [[nodiscard]] Quantities excess(const Team& team) const;
  // Returns the part of an offer that is within the room of all teams of the client.
  [[nodiscard]] Resources cut(Client client, Resources offer) const;
  [[nodiscard]] bool admits(Client client, const Resources& offer) const;
  // Returns true if a team of the client is above its limit for a part of what the client holds.
  [[nodiscard]] bool exceeds(Client client, const Resources& held) const;

  // Records that a team may have grown without an offer.
  void note_growth() { has_grown_ = any(); }
  // Returns true if a team may have grown without an offer since the last call.
  [[nodiscard]] bool take_growth() { return std::exchange(has_grown_, false); }

 private:
  // Orders stacks by the fields that Team::has_reserved() reads, so other labels make no new key.
  struct ByReserver {
    bool operator()(const ReservationStack& a, const ReservationStack& b) const;
  };

  struct Holdings {
    std::vector<std::uint32_t> teams;
    // The scalars that a team could have reserved. An amount can be empty.
    std::map<ReservationStack, Quantities, ByReserver> reserved;
  };

  [[nodiscard]] Holdings& holdings_of(Client client);
  [[nodiscard]] Quantities& reserved_sum(Client client, const ReservationStack& stack);

  std::vector<TeamTerms> all_;
  std::map<Text, std::uint32_t> by_principal_;  // Has indexes into `all_`.
  std::vector<Team> limited_;
  std::vector<Holdings> clients_;  // Clients beyond its end have empty holdings.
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
