#include "tests/oracles/demand_oracle.hpp"

#include <algorithm>
#include <tuple>

#include "engine/demand/copy.hpp"

namespace meseta::oracles {

namespace {

using Demander = DemandOracle::Framework;
using Host = DemandOracle::Agent;

// Reserved and unreserved scalars, without cards.
Resources amounts_in(const Resources& resources) {
  Resources amounts;
  resources.for_each([&](Resource entry) {
    entry.cards = {};
    if (entry.kind == ValueKind::Scalar) amounts.add(entry);
  });
  return amounts;
}

std::int64_t wanted_of(const Demander& framework, const CountedShape& counted) {
  const auto offered = framework.offered.find(counted.shape->name);
  return std::int64_t{counted.count} - (offered == framework.offered.end() ? 0 : offered->second);
}

std::int64_t room_for(const Demander& framework, const DemandShape& shape, const Host& agent) {
  const bool other_rack = !shape.constraints.empty() &&
                          shape.constraints[0].constraints[0].predicate.text.view() != agent.rack;
  if (!agent.active || other_rack) return 0;
  const Resources usable = agent.free.allocatable_to(framework.demand.role.view());
  std::int64_t room = INT32_MAX;
  quantities_of(shape).for_each([&](const ResourceName& name, Quantity each) {
    room = std::min(room, usable.total(name).milli / each.milli);
  });
  if (const std::int64_t gpus = shape.resources.gpus().milli; gpus > 0) {
    const std::int64_t part = std::min<std::int64_t>(gpus, 1000);
    std::int64_t parts = 0;
    for (std::uint32_t card = 0; card < usable.cards().end(); ++card)
      parts += usable.cards().get(card) / part;
    room = std::min(room, parts * part / gpus);
  }
  return room;
}

// A limit counts the role's reservations as used, whether they are or not.
std::int64_t allowed_for(const DemandOracle& all, const Demander& framework,
                         const DemandShape& shape, const Host& agent) {
  if (!framework.cpus_max) return INT32_MAX;
  const std::string_view role = framework.demand.role.view();
  Quantity left = framework.cpus_max->without(framework.held.unreserved().cpus());
  for (const auto& [number, one] : all.agents)
    left = left.without(one.total.reserved_to(role).cpus());
  return (left + agent.free.reserved_to(role).cpus()).milli / shape.resources.cpus().milli;
}

// The most copies that an offer of the agent could have. 0 if it is not made.
std::int64_t copies_on(const DemandOracle& all, const Demander& framework,
                       const CountedShape& counted, std::uint32_t number, Time now) {
  const Host& agent = all.agents.at(number);
  const DemandShape& shape = *counted.shape;
  const std::int64_t most =
      std::min({wanted_of(framework, counted), std::int64_t{framework.demand.offer_copies_max},
                room_for(framework, shape, agent), allowed_for(all, framework, shape, agent)});
  if (most <= 0 || framework.suppressed) return 0;
  const bool spread = framework.demand.placement == PreferredPlacement::Spread;
  Quantities offer;
  for (std::int64_t i = 0; i < (spread ? 1 : most); ++i) offer += quantities_of(shape);
  for (const DemandOracle::Filter& filter : framework.filters) {
    if (filter.agent == number && filter.end >= now && filter.refused.contains(offer)) return 0;
  }
  return most;
}

const CountedShape* first_that_fits(const DemandOracle& all, const Demander& framework, Time now) {
  for (const CountedShape& counted : framework.demand.shapes) {
    for (const auto& [number, agent] : all.agents) {
      if (copies_on(all, framework, counted, number, now) > 0) return &counted;
    }
  }
  return nullptr;
}

// What a framework without a demand would be offered of the agent.
Resources whole_offer(const Demander& framework, const Host& agent, std::uint32_t number,
                      Time now) {
  if (!framework.demand.shapes.empty() || framework.suppressed || !agent.active) return {};
  Resources offer = agent.free.allocatable_to(framework.demand.role.view());
  for (const DemandOracle::Filter& filter : framework.filters) {
    if (filter.agent == number && filter.end >= now && filter.refused.contains(offer)) return {};
  }
  return offer;
}

bool comes_before(const DemandOracle& all, std::uint32_t a, std::uint32_t b) {
  Quantities totals;
  for (const auto& [number, agent] : all.agents) totals += agent.total.scalars();
  const auto key = [&](std::uint32_t n) {
    double share = 0;  // Equal fractions of such small numbers give equal results.
    totals.for_each([&](const ResourceName& name, Quantity total) {
      const std::int64_t held = all.frameworks[n].held.total(name).milli;
      share = std::max(share, static_cast<double>(held) / static_cast<double>(total.milli));
    });
    return std::tuple(share, all.frameworks[n].granted, n);
  };
  return key(a) < key(b);
}

std::string judge_copies(const DemandOracle& all, const Grant& grant, Time now) {
  const Demander& framework = all.frameworks[grant.framework.number];
  const CountedShape* const counted = first_that_fits(all, framework, now);
  if (counted == nullptr || counted->shape->name != grant.shape) return "another shape is next";
  Quantities sum;
  for (std::uint32_t i = 0; i < grant.copies; ++i) sum += quantities_of(*counted->shape);
  if (grant.resources.quantities() != sum) return "the resources are not these copies";
  const std::int64_t most = copies_on(all, framework, *counted, grant.agent.number, now);
  if (grant.copies == 0 || grant.copies > most) return "too many copies";
  if (framework.demand.placement == PreferredPlacement::Spread) return "";
  if (grant.copies < most) return "too few copies";
  const auto rank = [&](std::uint32_t number) {
    return rank_of(all.agents.at(number).free, counted->shape->resources, PreferredPlacement::Pack);
  };
  for (const auto& [number, agent] : all.agents) {
    const bool fits = copies_on(all, framework, *counted, number, now) > 0;
    if (fits && rank(number) < rank(grant.agent.number)) return "another agent is fuller";
  }
  return "";
}

}  // namespace

std::pair<int, int> rank_of(const Resources& free, const Resources& needed,
                            PreferredPlacement placement) {
  const int gpus = static_cast<int>(std::min<std::int64_t>((free.gpus().milli + 999) / 1000, 16));
  int cpus = 0;
  while (cpus < 63 && free.cpus().milli >= std::int64_t{16} * (4 + cpus % 4) << (cpus / 4)) ++cpus;
  if (placement == PreferredPlacement::Pack) return {gpus, cpus};
  return {needed.gpus() > Quantity{} ? -gpus : gpus, -cpus};
}

std::string DemandOracle::judge(const Grant& grant, Time now) {
  const std::uint32_t taker = grant.framework.number;
  Framework& framework = frameworks[taker];
  Agent& agent = agents.at(grant.agent.number);
  if (!agent.free.allocatable_to(grant.role.view()).contains(grant.resources)) return "not free";
  if (!framework.demand.shapes.empty()) {
    if (std::string wrong = judge_copies(*this, grant, now); !wrong.empty()) return wrong;
  } else if (grant.resources != whole_offer(framework, agent, grant.agent.number, now)) {
    return "not the whole agent";
  }
  for (std::uint32_t other = 0; other < frameworks.size(); ++other) {
    if (!comes_before(*this, other, taker)) continue;
    if (first_that_fits(*this, frameworks[other], now) != nullptr ||
        !whole_offer(frameworks[other], agent, grant.agent.number, now).empty()) {
      return "framework " + std::to_string(other) + " comes first";
    }
  }
  agent.free -= grant.resources;
  framework.held += amounts_in(grant.resources);
  framework.offered[grant.shape] += grant.copies;
  framework.granted = ++grants;
  return "";
}

std::optional<std::uint32_t> DemandOracle::unserved(Time now) const {
  for (std::uint32_t n = 0; n < frameworks.size(); ++n) {
    if (first_that_fits(*this, frameworks[n], now) != nullptr) return n;
  }
  return std::nullopt;
}

void DemandOracle::give_back(const Grant& grant) {
  agents.at(grant.agent.number).free += grant.resources;
  frameworks[grant.framework.number].held -= amounts_in(grant.resources);
}

}  // namespace meseta::oracles
