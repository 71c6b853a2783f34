#include "engine/allocator/team_books.hpp"

#include <algorithm>
#include <set>
#include <string>
#include <tuple>

#include "engine/allocator/listed.hpp"
#include "engine/allocator/quota_check.hpp"
#include "engine/base/check.hpp"
#include "engine/resources/role.hpp"
#include "engine/resources/text_cursor.hpp"

namespace meseta {

namespace {

// Returns true if the reservation's first label marks it as the volume of a service. Only the first
// label is read, because Meseta gives such a reservation no other label, and reading all labels
// would slow down offers of reservations with many labels.
bool is_service_volume(const Reservation& reservation) {
  return !reservation.labels.empty() &&
         reservation.labels.front().key.view() == kServiceVolumeLabel;
}

bool could_belong_to_team(const Reservation& reservation) {
  return reservation.type == ReservationType::Dynamic &&
         (!reservation.principal.empty() || is_service_volume(reservation));
}

}  // namespace

Result<void> validate_teams(std::span<const TeamSettings> teams) {
  if (teams.size() > kTeamsMax)
    return refuse("expected at most " + std::to_string(kTeamsMax) + " teams");
  std::set<Text> names;
  for (const TeamSettings& team : teams) {
    const std::string about = "team " + quote_input(team.name.view()) + ": ";
    if (team.name.empty() || !names.insert(team.name).second)
      return refuse(about + "expected a name that no other team has");
    if (std::ranges::any_of(team.principals, &Text::empty) ||
        std::ranges::any_of(team.namespaces, &Text::empty))
      return refuse(about + "expected no empty principal or namespace");
    if (const auto valid = validate_amounts(team.limits); !valid)
      return refuse(about + valid.error().message);
  }
  return {};
}

bool TeamBooks::Team::has_reserved(const ReservationStack& stack) const {
  return std::ranges::any_of(stack, [&](const Reservation& one) {
    if (one.type != ReservationType::Dynamic) return false;
    if (std::ranges::count(terms.principals, one.principal) > 0) return true;
    const auto has_role = [&](const Text& space) {
      return space == one.role || is_ancestor(space.view(), one.role.view());
    };
    return is_service_volume(one) && std::ranges::any_of(terms.namespaces, has_role);
  });
}

bool TeamBooks::ByReserver::operator()(const ReservationStack& a, const ReservationStack& b) const {
  const auto key = [](const Reservation& one) {
    return std::tuple<ReservationType, const Text&, const Text&, bool>(
        one.type, one.principal, one.role, is_service_volume(one));
  };
  return std::ranges::lexicographical_compare(a, b, {}, key, key);
}

Quantities TeamBooks::Team::reserved_in(const Resources& resources) const {
  Quantities sum;
  resources.for_each([&](const Resource& one) {
    if (!one.reserved() || one.kind != ValueKind::Scalar) return;
    const bool has_shared =
        one.shared && one.disk &&
        std::ranges::count(terms.principals, one.disk->persistence_principal) > 0;
    if (has_shared || has_reserved(*one.reservations)) sum.add(one.name, one.scalar);
  });
  return sum;
}

Resources TeamBooks::Team::counted_in(const Resources& resources) const {
  if (resources.simple()) return resources;
  return resources.filter([&](const Resource& one) {
    return one.kind == ValueKind::Scalar && !one.shared &&
           !(one.reserved() && has_reserved(*one.reservations));
  });
}

void TeamBooks::set(std::span<const TeamSettings> teams) {
  all_.assign(teams.begin(), teams.end());
  by_principal_.clear();
  limited_.clear();
  for (std::uint32_t i = 0; i < all_.size(); ++i) {
    for (const Text& principal : all_[i].principals) by_principal_.try_emplace(principal, i);
    if (all_[i].limits.empty()) continue;
    Team& team = limited_.emplace_back(Team{.terms = all_[i]});
    for (const auto& [name, limit] : all_[i].limits) team.limits.set(name, limit);
  }
  for (Holdings& client : clients_) client.teams.clear();
}

TeamBooks::Holdings& TeamBooks::holdings_of(Client client) {
  if (clients_.size() <= client) clients_.resize(client + 1);
  return clients_[client];
}

void TeamBooks::enroll(Client client, const Text& principal, const Text& space,
                       const Quantities& held) {
  Holdings& holdings = holdings_of(client);
  const auto counted_for = [&](const Team& team) {
    Quantities sum = held;
    for (const auto& [stack, amounts] : holdings.reserved) {
      if (team.has_reserved(stack)) sum -= amounts;
    }
    return sum;
  };
  for (const std::uint32_t team : std::exchange(holdings.teams, {}))
    limited_[team].consumed -= counted_for(limited_[team]);
  for (std::uint32_t i = 0; i < limited_.size(); ++i) {
    Team& team = limited_[i];
    if (!team.terms.has_framework(principal.view(), space.view())) continue;
    holdings.teams.push_back(i);
    team.consumed += counted_for(team);
    has_grown_ = true;
  }
}

void TeamBooks::drop_client(Client client) {
  if (client >= clients_.size()) return;
  for (const auto& [stack, amounts] : clients_[client].reserved) CHECK(amounts.empty());
  clients_[client] = {};
}

void TeamBooks::charge(Client client, const Resources& resources) {
  charge(client, resources.ordinary());
  count_special_entries(client, resources, true);
}

void TeamBooks::discharge(Client client, const Resources& resources) {
  discharge(client, resources.ordinary());
  count_special_entries(client, resources, false);
}

Quantities& TeamBooks::reserved_sum(Client client, const ReservationStack& stack) {
  auto& sums = holdings_of(client).reserved;
  if (const auto found = sums.find(stack); found != sums.end()) return found->second;
  // Entries with empty amounts are erased only when a new entry is added. A declined offer is
  // usually made again, and then reuses its entry.
  std::erase_if(sums, [](const auto& entry) { return entry.second.empty(); });
  return sums[stack];
}

void TeamBooks::count_special_entries(Client client, const Resources& resources, bool add) {
  for_each_listed(resources, [&](const Resource& one) {
    if (one.kind != ValueKind::Scalar || one.ordinary() || one.shared) return;
    const auto count = [&](Quantities& sum) {
      add ? sum.add(one.name, one.scalar) : sum.subtract(one.name, one.scalar);
    };
    const bool has_reserver =
        one.reserved() && std::ranges::any_of(*one.reservations, could_belong_to_team);
    if (has_reserver) count(reserved_sum(client, *one.reservations));
    for (const std::uint32_t index : teams_of(client)) {
      Team& team = limited_[index];
      if (!has_reserver || !team.has_reserved(*one.reservations)) count(team.consumed);
    }
  });
}

void TeamBooks::count_reserved(const Resources& total, bool add) {
  if (total.simple()) return;
  for (Team& team : limited_) {
    const Quantities reserved = team.reserved_in(total);
    if (reserved.empty()) continue;
    add ? team.consumed += reserved : team.consumed -= reserved;
    has_grown_ = has_grown_ || add;
  }
}

void TeamBooks::await_agent(AgentId agent, const Resources& total) {
  // Ignore an agent that would make the sum too large. This can happen because the registry may
  // list agents that were never registered at the same time.
  const Quantities scalars = total.scalars();
  if (awaited_.addable(scalars) && awaited_agents_.try_emplace(agent, scalars).second)
    awaited_ += scalars;
}

bool TeamBooks::stop_awaiting(AgentId agent) {
  if (awaited_agents_.empty()) return false;
  const auto found = awaited_agents_.extract(agent);
  if (found) awaited_ -= found.mapped();
  return !found.empty();
}

const TeamSettings* TeamBooks::team_of(const Text& principal) const {
  const auto found = by_principal_.find(principal);
  return found == by_principal_.end() ? nullptr : &all_[found->second];
}

Limits TeamBooks::remaining(const Team& team) const {
  return team.limits.without(team.consumed).without(awaited_);
}

Limits TeamBooks::remaining(Client client) const {
  Limits least;
  for (const std::uint32_t team : teams_of(client)) least.lower(remaining(limited_[team]));
  return least;
}

Quantities TeamBooks::excess(const Team& team) const {
  return team.consumed - team.limits.without(awaited_).cap(team.consumed);
}

Resources TeamBooks::cut_to_limits(Client client, Resources offer) const {
  for (const std::uint32_t index : teams_of(client)) {
    const Team& team = limited_[index];
    const Resources counted = team.counted_in(offer);
    const Quantities wanted = counted.scalars();
    const Quantities allowed = remaining(team).cap(wanted);
    if (allowed == wanted) continue;
    offer -= counted;
    offer += counted.shrink_to(allowed);
  }
  return offer;
}

bool TeamBooks::admits(Client client, const Resources& offer) const {
  return std::ranges::all_of(teams_of(client), [&](std::uint32_t index) {
    const Quantities wanted = limited_[index].counted_in(offer).scalars();
    return remaining(limited_[index]).cap(wanted) == wanted;
  });
}

bool TeamBooks::exceeds(Client client, const Resources& held) const {
  return std::ranges::any_of(teams_of(client), [&](std::uint32_t index) {
    const Team& team = limited_[index];
    return !team.counted_in(held).scalars().min(excess(team)).empty();
  });
}

}  // namespace meseta
