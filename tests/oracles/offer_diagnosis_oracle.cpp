#include "tests/oracles/offer_diagnosis_oracle.hpp"

#include <algorithm>

#include "engine/resources/role.hpp"
#include "engine/resources/text_form.hpp"
#include "tests/fakes/glob_matchers.hpp"

namespace meseta::oracles {

namespace {

bool is_ordinary(const Resource& resource) {
  return resource.kind == ValueKind::Scalar && !resource.reservations && !resource.revocable;
}

Resources at_most(const Resources& offer, const OfferDiagnosisOracle::Amounts& most) {
  Resources kept;
  offer.for_each([&](const Resource& resource) {
    const auto limit = most.find(std::string(resource.name.view()));
    Resources one(resource);
    if (is_ordinary(resource) && limit != most.end()) {
      one = one.shrink_to(resource.name, Quantity{limit->second});
    }
    kept += one;
  });
  return kept;
}

Quantities missing(const Quantities& demand, const Resources& there) {
  Quantities lacking;
  demand.for_each([&](const ResourceName& name, Quantity amount) {
    const Quantity has = there.quantities().get(name);
    if (has < amount) lacking.set(name, amount - has);
  });
  return lacking;
}

bool matches_glob(const std::string& regex, const std::string& text) {
  return glob_matches(regex, text);
}

}  // namespace

OfferDiagnosisOracle::OfferDiagnosisOracle(const AllocatorOracle& oracle, Time now)
    : oracle_(oracle), now_(now) {
  see(now);
  oracle_.find_blocked(now);
}

void OfferDiagnosisOracle::see(Time now) {
  now_ = now;
  oracle_.expire(now);
  if (oracle_.turns_end_ <= now) oracle_.turns_.clear();
}

// The instants to check: an agent is examined only when something is due or ends.
std::optional<Time> OfferDiagnosisOracle::next(const Client& client, AgentId agent,
                                               const Quantities& demand) const {
  std::set<Time> instants{oracle_.turns_end_};
  if (const auto look = oracle_.agents_.at(agent).not_before)
    instants.insert(std::max(*look, now_));
  for (const auto& filter : oracle_.filters_) {
    if (filter.client == client) instants.insert(oracle_.grid_after(filter.end));
  }
  for (const Time instant : instants) {
    if (instant < now_) continue;
    OfferDiagnosisOracle then = *this;
    then.see(instant);
    const std::optional<Time> look = then.oracle_.agents_.at(agent).not_before;
    const bool looked_at = look && *look <= instant;
    if (looked_at && then.without_others(client, agent, demand).kind == OfferObstacle::None) {
      return instant;
    }
  }
  return std::nullopt;
}

std::vector<AgentId> OfferDiagnosisOracle::agents() const {
  std::vector<AgentId> ids;
  for (const auto& [id, agent] : oracle_.agents_) ids.push_back(id);
  return ids;
}

const Resources& OfferDiagnosisOracle::total(AgentId agent) const {
  return oracle_.agents_.at(agent).total;
}

std::string OfferDiagnosisOracle::class_of(AgentId agent) const {
  const auto& [facts, gpus] = oracle_.facts(agent);
  std::string text = to_string(total(agent));
  for (const auto& part : {facts.region, facts.zone}) text += "|" + (part ? part->str() : "none");
  for (const Attribute& attribute : facts.attributes.list) {
    text += "|" + attribute.name.str() + ":" + attribute.text.str() + to_string(attribute.scalar);
  }
  return text + (gpus ? "|gpus" : "") + (oracle_.whitelisted(agent) ? "" : "|not whitelisted");
}

std::vector<OfferObstacle> OfferDiagnosisOracle::own(const Client& client) const {
  const auto& framework = oracle_.frameworks_.at(client.first);
  const auto& membership = framework.roles.at(client.second);
  std::vector<OfferObstacle> own;
  if (!framework.active) own.push_back(OfferObstacle::NotConnected);
  if (!membership.subscribed) {
    own.push_back(OfferObstacle::NotSubscribed);
  } else if (membership.suppressed) {
    own.push_back(OfferObstacle::Suppressed);
  }
  return own;
}

bool OfferDiagnosisOracle::blocked(const Client& client) const {
  return oracle_.blocked_.count(client) > 0;
}

bool OfferDiagnosisOracle::at_limit(const Client& client, const Quantities& demand) const {
  const auto& sizes = oracle_.frameworks_.at(client.first).smallest;
  std::vector<Quantities> wanted =
      sizes.count(client.second) > 0 ? sizes.at(client.second) : oracle_.options_.smallest_offers;
  if (!demand.empty()) wanted = {demand};
  const Amounts room = oracle_.quotas().room(client.second);
  for (const Quantities& one : wanted) {
    bool fits = true;
    for (const auto& [name, amount] : amounts_of(one)) {
      fits = fits && (room.count(name) == 0 || room.at(name) >= amount);
    }
    if (fits) return false;
  }
  return !wanted.empty();
}

bool OfferDiagnosisOracle::would_be_offered(const Client& client, AgentId agent) const {
  return oracle_.agents_.at(agent).active && !oracle_.had_his_turn(client, agent) &&
         oracle_.offer(client, agent, oracle_.quotas()).has_value();
}

bool OfferDiagnosisOracle::binds(const RoleAmount& bound, OfferObstacle kind,
                                 const Client& client) const {
  const std::string role = bound.role.str();
  const std::string name(bound.name.view());
  const bool above = role == client.second || is_ancestor(role, client.second);
  const auto quota = oracle_.quotas_.find(role);
  if (quota == oracle_.quotas_.end()) return false;
  const QuotaOracle quotas = oracle_.quotas();
  const std::int64_t consumed = quotas.consumed(role)[name];
  if (kind == OfferObstacle::Headroom) {
    return !above && quota->second.first.at(name) == consumed + bound.amount.milli &&
           bound.amount > Quantity{};
  }
  const std::int64_t room = std::max<std::int64_t>(bound.amount.milli - consumed, 0);
  return above && quota->second.second.at(name) == bound.amount.milli &&
         quotas.room(client.second).at(name) == room;
}

bool OfferDiagnosisOracle::wanted(const Resources& offer, const Client& client,
                                  const Quantities& demand) const {
  return oracle_.large_enough(offer, client) && missing(demand, offer).empty();
}

std::optional<Time> OfferDiagnosisOracle::refused_until(const Client& client, AgentId agent,
                                                        const Resources& offer) const {
  std::optional<Time> latest;
  for (const auto& filter : oracle_.filters_) {
    if (filter.client != client || filter.agent != agent) continue;
    if (!filter.refused.contains(offer)) continue;
    if (!latest || *latest < filter.end) latest = filter.end;
  }
  return latest;
}

OfferDiagnosisOracle::Found OfferDiagnosisOracle::cut(const Client& client, AgentId agent,
                                                      const Quantities& demand) const {
  const Resources all = oracle_.usable(agent, client);
  const Amounts room = oracle_.quotas().room(client.second);
  const auto counting = [&](const Resources& offer) { return oracle_.held_.unheld(agent, offer); };
  const Resources within_limits = at_most(all, room);
  if (!wanted(counting(within_limits), client, demand)) {
    return {OfferObstacle::Limit, {}, {}, missing(demand, counting(within_limits))};
  }
  const Resources not_greater = at_most(within_limits, oracle_.options_.max_offer);
  if (!wanted(counting(not_greater), client, demand)) {
    return {OfferObstacle::MaxOffer, {}, {}, missing(demand, counting(not_greater))};
  }
  const Resources beside_others = at_most(all, oracle_.most(client.second, oracle_.quotas()));
  if (!wanted(counting(beside_others), client, demand)) {
    return {OfferObstacle::Headroom, {}, {}, missing(demand, counting(beside_others))};
  }
  if (const auto until = refused_until(client, agent, beside_others)) {
    return {OfferObstacle::Refused, until, {}, {}};
  }
  return {};
}

OfferDiagnosisOracle::Found OfferDiagnosisOracle::without_others(const Client& client,
                                                                 AgentId agent,
                                                                 const Quantities& demand) const {
  if (!oracle_.agents_.at(agent).active) return {OfferObstacle::Deactivated, {}, {}, {}};
  const auto excluded =
      exclusion(oracle_.options_.rules, oracle_.frameworks_.at(client.first).terms, client.second,
                oracle_.facts(agent), matches_glob);
  if (excluded == Exclusion::NotWhitelisted) return {OfferObstacle::NotWhitelisted, {}, {}, {}};
  if (excluded == Exclusion::GpuAgent) return {OfferObstacle::GpuAgent, {}, {}, {}};
  if (excluded == Exclusion::RemoteRegion) return {OfferObstacle::RemoteRegion, {}, {}, {}};
  if (excluded == Exclusion::Constraints) return {OfferObstacle::Constraints, {}, {}, {}};
  const Resources free = oracle_.free(agent);
  const auto lacks = [&](OfferObstacle kind, const Resources& there) {
    return Found{kind, {}, {}, missing(demand, there)};
  };
  if (!wanted(total(agent), client, demand)) return lacks(OfferObstacle::TooSmall, total(agent));
  if (free.empty()) return lacks(OfferObstacle::NothingFree, free);
  if (!wanted(free, client, demand)) return lacks(OfferObstacle::TooLittleFree, free);
  const Resources for_role = free.allocatable_to(client.second);
  if (!wanted(for_role, client, demand)) return lacks(OfferObstacle::Reserved, for_role);
  const Resources usable = oracle_.usable(agent, client);
  const Resources counted = oracle_.held_.unheld(agent, usable);
  if (!wanted(counted, client, demand)) return lacks(OfferObstacle::Unusable, counted);
  if (const auto until = refused_until(client, agent, usable)) {
    return {OfferObstacle::Refused, until, {}, {}};
  }
  if (oracle_.had_his_turn(client, agent)) {
    return {OfferObstacle::RecentlyOffered, oracle_.turns_end_ - Duration{1}, {}, {}};
  }
  return cut(client, agent, demand);
}

OfferDiagnosisOracle::Found OfferDiagnosisOracle::why(const Client& client, AgentId agent,
                                                      const Quantities& demand) {
  Found found = without_others(client, agent, demand);
  if (found.kind != OfferObstacle::None) return found;
  const std::optional<Time> look = oracle_.agents_.at(agent).not_before;
  found.kind = OfferObstacle::Waits;
  if (!look) return found;  // This must not happen.
  found.when = std::max(now_, *look);
  if (*found.when > now_) return found;
  found.first = oracle_.next_grant(agent)->client;
  found.kind = found.first == client ? OfferObstacle::None : OfferObstacle::OthersFirst;
  return found;
}

}  // namespace meseta::oracles
