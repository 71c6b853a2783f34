#include "engine/master/team_limits.hpp"

#include <algorithm>
#include <map>
#include <string>
#include <variant>

#include "engine/base/try.hpp"
#include "engine/master/offers.hpp"
#include "engine/master/preemption/loan.hpp"
#include "engine/master/quota_calls.hpp"
#include "engine/resources/role.hpp"

namespace meseta::master {

namespace {

bool is_member(const TeamSettings& team, const FrameworkRecord& framework) {
  return framework.info &&
         team.has_framework(framework.info->principal.view(), namespace_of(*framework.info).view());
}

// Calls `visit(offer, amounts)` for each offer to one of the team's frameworks. `amounts` is the
// part of the offer that counts toward the team's limit.
template <class Visit>
void for_each_offer_to(const State& m, const TeamBooks::Team& team, Visit&& visit) {
  if (m.offers.size() == 0) return;
  for (const Slot slot : m.frameworks.ordered()) {
    const FrameworkRecord& framework = m.frameworks[slot];
    if (!is_member(team.terms, framework)) continue;
    for_each<&OfferRecord::of_framework>(m.offers, framework.offers, [&](OfferTable::Number offer) {
      visit(offer, team.counted_in(m.offers[offer].resources).scalars());
    });
  }
}

Quantities used_by(const State& m, const TeamBooks::Team& team) {
  Quantities used = team.consumed;
  for_each_offer_to(m, team, [&](OfferTable::Number, const Quantities& some) { used -= some; });
  return used;
}

bool is_team(const State& m, const Reserver& by) {
  const auto has_it = [&](const TeamSettings& team) { return is_member(team, *by.framework); };
  return by.framework != nullptr ? std::ranges::any_of(m.options.allocator.teams, has_it)
                                 : m.allocator->teams().team_of(by.principal) != nullptr;
}

// Returns an error if `used` plus `added` exceeds `limits`. `whose` names the owner of the limits
// in the message, such as "the team 'web'".
Result<void> check_within_limits(const Quantities& added, const Limits& limits,
                                 const Quantities& used, const std::string& whose) {
  Result<void> fits;
  const Limits remaining = limits.without(used);
  added.for_each([&](const ResourceName& name, Quantity amount) {
    if (!fits || amount <= remaining.get(name)) return;
    const std::string prefix = std::string(name.view()) + ":";
    fits = refuse("Reserving " + prefix + to_string(amount) + " would exceed the limit " + prefix +
                  to_string(limits.get(name)) + " of " + whose + ", of which " +
                  to_string(used.get(name)) + " is in use");
  });
  return fits;
}

Result<void> check_team_limit(const State& m, const Reserver& by, const TeamBooks::Team& team,
                              const Conversion& conversion) {
  const bool holds = by.framework != nullptr && is_member(team.terms, *by.framework);
  const auto counted = [&](const Resources& all) {
    return team.reserved_in(all) + (holds ? team.counted_in(all).scalars() : Quantities{});
  };
  const Quantities added = counted(conversion.to) - counted(conversion.from);
  const TeamBooks& books = m.allocator->teams();
  if (books.remaining(team).cap(added) == added) return {};
  const std::string whose = "the team '" + team.terms.name.str() + "'";
  const Quantities used = used_by(m, team);
  TRY(check_within_limits(added, team.limits, used, whose));
  if (team.limits.without(used).without(books.awaited()).cap(added) == added) return {};
  return refuse("The new leader has not heard from all agents, so it does not know yet how much " +
                whose + " uses of its limit; try again later");
}

// Returns the part of `resources` that counts toward the quota of `role`.
Quantities counted_for_role(const Resources& resources, const Text& role, const Reserver& by) {
  Quantities sum =
      !by.role.empty() && lies_within(by.role, role) ? resources.ordinary() : Quantities{};
  resources.for_each([&](const Resource& one) {
    if (one.reserved() && one.kind == ValueKind::Scalar &&
        lies_within(one.reservations->back().role, role))
      sum.add(one.name, one.scalar);
  });
  return sum;
}

// Returns the quota limits of each role for which `reserved` has a reservation, and of all its
// ancestors.
std::map<Text, Limits> role_limits_over(const State& m, const Resources& reserved) {
  std::map<Text, Limits> all;
  reserved.for_each([&](const Resource& one) {
    if (!one.reserved()) return;
    m.allocator->quotas().for_each_over(one.reservations->back().role,
                                        [&](const Text& role, const Quota& quota) {
                                          if (!quota.limits.empty()) all[role] = quota.limits;
                                        });
  });
  return all;
}

Result<void> check_role_limits(const State& m, const Reserver& by, const Conversion& conversion) {
  for (const auto& [role, limits] : role_limits_over(m, conversion.to)) {
    const Quantities added =
        counted_for_role(conversion.to, role, by) - counted_for_role(conversion.from, role, by);
    if (added.empty() || !is_team(m, by)) continue;
    TRY(check_within_limits(added, limits, consumed_without_offers(m, role),
                            "the quota of the role '" + role.str() + "'"));
  }
  return {};
}

Result<void> check_team_principal(const TeamSettings& team, const Conversion& conversion) {
  std::vector<Reservation> before;
  conversion.from.for_each([&](const Resource& one) {
    if (one.reserved())
      before.insert(before.end(), one.reservations->begin(), one.reservations->end());
  });
  for (const Resource& one : conversion.to.list()) {
    if (!one.reserved()) continue;
    for (const Reservation& reservation : *one.reservations) {
      if (std::ranges::count(before, reservation) > 0 ||
          std::ranges::count(team.principals, reservation.principal) > 0)
        continue;
      return refuse("The reservation has the principal '" + reservation.principal.str() +
                    "'; the team '" + team.name.str() + "' can reserve only in its own name");
    }
  }
  return {};
}

}  // namespace

void on(State& m, const UpdateTeams& call, const Turn& turn) {
  if (turn.event.session.valid() || !validate_teams(call.teams)) {
    ++m.stats.refusals;
    return;
  }
  if (call.teams == m.options.allocator.teams) return;
  m.options.allocator.teams = call.teams;
  if (m.leading) m.allocator->set_teams(call.teams, turn.now);
}

void rescind_for_teams(State& m, const Turn& turn) {
  if (!m.allocator->take_team_growth()) return;
  const TeamBooks& books = m.allocator->teams();
  for (const TeamBooks::Team& team : books.limited()) {
    Quantities excess = books.excess(team);
    if (excess.empty()) continue;
    std::vector<OfferTable::Number> offers;
    for_each_offer_to(m, team, [&](OfferTable::Number offer, const Quantities& amounts) {
      if (amounts.min(excess).empty()) return;
      excess -= amounts;
      offers.push_back(offer);
    });
    rescind_offers(m, offers, turn);
  }
}

Operation with_team_principal(const State& m, const Text& caller, Operation operation) {
  auto* const reserve = std::get_if<Operation::Reserve>(&operation.content);
  if (reserve == nullptr || m.allocator->teams().team_of(caller) == nullptr) return operation;
  Resources named;
  for (Resource one : reserve->resources.list()) {
    if (one.reserved() && one.reservations->back().principal.empty()) {
      ReservationStack stack = *one.reservations;
      stack.back().principal = caller;
      one.reservations = make_ref(std::move(stack));
    }
    named.add(one);
  }
  reserve->resources = std::move(named);
  return operation;
}

Result<void> check_reservations(const State& m, const Reserver& by, const Conversion& conversion) {
  if (m.options.allocator.teams.empty()) return {};
  const TeamBooks& books = m.allocator->teams();
  const TeamSettings* const caller =
      by.framework == nullptr ? books.team_of(by.principal) : nullptr;
  if (caller != nullptr) TRY(check_team_principal(*caller, conversion));
  for (const TeamBooks::Team& team : books.limited())
    TRY(check_team_limit(m, by, team, conversion));
  return check_role_limits(m, by, conversion);
}

void rescind_for_reserved(State& m, const Reserver& by, const Resources& reserved,
                          const Turn& turn) {
  if (m.options.allocator.teams.empty()) return;
  for (const auto& [role, limits] : role_limits_over(m, reserved)) {
    if (is_team(m, by)) rescind_for_limits(m, role, turn);
  }
}

std::vector<TeamUse> team_use(const State& m) {
  std::vector<TeamUse> all;
  const TeamBooks& books = m.allocator->teams();
  for (const TeamBooks::Team& team : books.limited())
    all.push_back({team.terms, used_by(m, team), books.awaited()});
  return all;
}

}  // namespace meseta::master
