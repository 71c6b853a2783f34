// Computes the offers of an agent and the first client.
#include <algorithm>

#include "tests/oracles/allocator_oracle.hpp"

namespace meseta::oracles {

namespace {

using Amounts = QuotaOracle::Amounts;

bool ordinary(const Resource& resource) {
  return resource.kind == ValueKind::Scalar && !resource.reservations && !resource.revocable;
}

// Cuts the unreserved, non-revocable resources to these amounts.
Resources cut(const Resources& offer, const Amounts& most) {
  Resources result;
  offer.for_each([&](const Resource& resource) {
    const auto limit = most.find(std::string(resource.name.view()));
    if (!ordinary(resource) || limit == most.end()) return result.add(resource);
    result += Resources(resource).shrink_to(resource.name, Quantity{limit->second});
  });
  return result;
}

bool contains_one(const Resources& offer, const std::vector<Quantities>& alternatives) {
  const auto enough = [&](const Quantities& smallest) { return offer.contains(smallest); };
  if (alternatives.empty()) return !offer.empty();
  return std::any_of(alternatives.begin(), alternatives.end(), enough);
}

void lower(Amounts& limits, const Amounts& others) {
  for (const auto& [name, most] : others) {
    const auto [limit, fresh] = limits.emplace(name, most);
    limit->second = std::min(limit->second, most);
  }
}

}  // namespace

bool AllocatorOracle::idle(AgentId agent) const {
  if (!agents_.at(agent).active) return false;
  const Resources left = free(agent);
  if (contains_one(left, options_.smallest_offers)) return true;
  for (const auto& [id, framework] : frameworks_) {
    for (const auto& [role, sizes] : framework.smallest) {
      if (contains_one(left, sizes)) return true;
    }
  }
  return false;
}

const std::vector<Quantities>& AllocatorOracle::smallest(const Client& client) const {
  const OracleSizes& sizes = frameworks_.at(client.first).smallest;
  const auto own = sizes.find(client.second);
  return own == sizes.end() ? options_.smallest_offers : own->second;
}

bool AllocatorOracle::large_enough(const Resources& offer, const Client& client) const {
  return contains_one(offer, smallest(client));
}

// Called for a client that wants offers from now on. If its limits are below the smallest offer, it
// can get offers only of agents with reserved or revocable resources.
void AllocatorOracle::wake(const Client& client) {
  Amounts most = this->most(client.second, quotas());
  const auto below = [&](const Quantities& wanted) {
    const Amounts amounts = amounts_of(wanted);
    return std::any_of(amounts.begin(), amounts.end(), [&](const auto& amount) {
      return most.count(amount.first) > 0 && most[amount.first] < amount.second;
    });
  };
  const std::vector<Quantities>& sizes = smallest(client);
  const bool full = !sizes.empty() && std::all_of(sizes.begin(), sizes.end(), below);
  for (const auto& [id, agent] : agents_) {
    const auto special = [](const Resource& r) { return r.reserved() || r.revocable || r.shared; };
    if (!full || !agent.total.filter(special).empty()) look(id, Time{});
  }
}

void AllocatorOracle::look_at_others(Time not_before) {
  if (quotas_.empty()) return;
  for (const auto& [id, agent] : agents_) look(id, not_before);
}

void AllocatorOracle::look_at_others_freed(Time now) {
  if (quotas_.empty()) return;
  for (const auto& [id, agent] : agents_) look_freed(id, now);
}

void AllocatorOracle::look_at_others_changed(Time now) {
  if (quotas_.empty()) return;
  for (const auto& [id, agent] : agents_) look_changed(id, now);
}

bool AllocatorOracle::headroom_grew(Amounts pool_before) const {
  const Amounts owed = quotas().owed();
  return std::any_of(owed.begin(), owed.end(), [&](const auto& amount) {
    return pool()[amount.first] > pool_before[amount.first];
  });
}

void AllocatorOracle::set_quota(const std::string& role, const Amounts& guarantee,
                                const Amounts& limit) {
  quotas_.erase(role);
  if (!guarantee.empty() || !limit.empty()) quotas_[role] = {guarantee, limit};
  look_at_all();
}

QuotaOracle AllocatorOracle::quotas() const {
  QuotaOracle quotas;
  if (quotas_.empty()) return quotas;
  for (const auto& [role, quota] : quotas_) quotas.set(role, quota.first, quota.second);
  for (const auto& [agent, holders] : held_.all()) {
    for (const auto& [client, resources] : holders) {
      quotas.charge(client.second, amounts_of(resources.filter(ordinary).scalars()));
    }
  }
  for (const auto& [id, agent] : agents_) {
    agent.total.for_each([&](const Resource& resource) {
      if (!resource.reserved()) return;
      quotas.reserve(std::string(resource.role()), amounts_of(Resources(resource).scalars()));
    });
  }
  return quotas;
}

Amounts AllocatorOracle::pool() const {
  Quantities sum;
  for (const auto& [id, agent] : agents_) {
    if (idle(id)) sum += free(id).filter(ordinary).scalars();
  }
  return amounts_of(sum);
}

// Cuts an offer to the limits of the role and the roles above it, to the resources that guarantees
// of other roles leave, and to the maximum offer size.
Amounts AllocatorOracle::most(const std::string& role, const QuotaOracle& quotas) const {
  Amounts most = options_.max_offer;
  lower(most, quotas.room(role));
  const Amounts owed = quotas.owed();
  if (owed.empty()) return most;
  Amounts own = quotas.headroom_used(role, owed);
  Amounts there = pool();
  for (const auto& [name, amount] : owed) {
    lower(most, {{name, std::max<std::int64_t>(there[name] - amount, 0) + own[name]}});
  }
  return most;
}

bool AllocatorOracle::had_his_turn(const Client& client, AgentId agent) const {
  const auto turn = turns_.find({client, agent});
  return turn != turns_.end() && turn->second.contains(there(agent));
}

// The resources to offer. A shared volume stays free, but is offered once in a run.
Resources AllocatorOracle::there(AgentId agent) const {
  const Resources volumes = agents_.at(agent).total.shared();
  return free(agent).non_shared() + volumes.filter([&](const Resource& volume) {
    return offered_volumes_.count(volume) == 0;
  });
}

// The free resources that the client's role and capabilities allow.
Resources AllocatorOracle::usable(AgentId agent, const Client& client) const {
  const Capabilities& can = frameworks_.at(client.first).terms.capabilities;
  Resources kept;
  there(agent).allocatable_to(client.second).for_each([&](const Resource& resource) {
    if (resource.revocable && !can.revocable_resources) return;
    if (resource.shared && !can.shared_resources) return;
    if (resource.reserved() && resource.reservations->size() > 1 && !can.reservation_refinement) {
      return;
    }
    kept.add(resource);
  });
  return kept;
}

// The offer that the client would get if it came first.
std::optional<AllocatorOracle::Grant> AllocatorOracle::offer(const Client& client, AgentId agent,
                                                             const QuotaOracle& quotas) const {
  if (!active(client) || excluded(client, agent)) return std::nullopt;
  const Resources all = usable(agent, client);
  if (!large_enough(held_.unheld(agent, all), client)) return std::nullopt;
  if (refused(client, agent, all)) return std::nullopt;
  Grant grant{client, agent, cut(all, most(client.second, quotas))};
  if (!large_enough(held_.unheld(agent, grant.resources), client)) return std::nullopt;
  if (refused(client, agent, grant.resources)) return std::nullopt;
  const Quantities useful = grant.resources.filter(ordinary).scalars();
  const Amounts owed = quotas.headroom_used(client.second, amounts_of(useful));
  grant.owed = std::any_of(owed.begin(), owed.end(), [](const auto& o) { return o.second > 0; });
  grant.whole = grant.resources == all;
  return grant;
}

bool AllocatorOracle::everybody_refuses(AgentId agent) const {
  for (const auto& [id, framework] : frameworks_) {
    for (const auto& [role, membership] : framework.roles) {
      const Client client{id, role};
      if (active(client) && !excluded(client, agent) && !refused(client, agent, free(agent))) {
        return false;
      }
    }
  }
  return true;
}

// A client is blocked if no agent can be offered to it, without agents that wait for a later run.
void AllocatorOracle::find_blocked(Time now) {
  const QuotaOracle quotas = this->quotas();
  blocked_.clear();
  std::vector<AgentId> examined;
  for (const auto& [id, agent] : agents_) {
    const bool waits = agent.not_before && *agent.not_before > now;
    if (idle(id) && !waits) examined.push_back(id);
  }
  for (const auto& [id, framework] : frameworks_) {
    for (const auto& [role, membership] : framework.roles) {
      const Client client{id, role};
      if (!active(client)) continue;
      const bool fits = std::any_of(examined.begin(), examined.end(), [&](AgentId agent) {
        return offer(client, agent, quotas).has_value();
      });
      if (!fits) blocked_.insert(client);
    }
  }
}

std::optional<AllocatorOracle::Grant> AllocatorOracle::next_grant(AgentId agent) {
  if (!agents_.at(agent).active || free(agent).empty()) return std::nullopt;
  const QuotaOracle quotas = this->quotas();
  std::optional<Grant> first;
  for (const auto& [id, framework] : frameworks_) {
    for (const auto& [role, membership] : framework.roles) {
      const Client client{id, role};
      if (had_his_turn(client, agent)) continue;
      const std::optional<Grant> grant = offer(client, agent, quotas);
      if (!grant) continue;
      if (!first || grant->owed > first->owed ||
          (grant->owed == first->owed && before(client, first->client))) {
        first = grant;
      }
    }
  }
  return first;
}

}  // namespace meseta::oracles
