#include "services/offers/agent_roster.hpp"

#include <algorithm>
#include <set>
#include <utility>

namespace meseta::services {

void AgentRoster::tell(std::span<const KnownAgent> agents) {
  told_ = true;
  agents_.clear();
  for (const KnownAgent& agent : agents) agents_[agent.id] = {agent.info, agent.offered};
}

void AgentRoster::note_offers(std::span<const Offer> offers, Time now) {
  if (told_ || watched_since_ == kTimeMax) return;
  for (const Offer& offer : offers) agents_[offer.agent] = {.info = offer.info, .seen = now};
}

void AgentRoster::note_failed(AgentId agent) {
  if (!told_) agents_.erase(agent);
}

void AgentRoster::reset() {
  leaving_.clear();
  watch(false, {});
}

void AgentRoster::watch(bool watching, Time now) {
  watched_since_ = watching ? std::min(watched_since_, now) : kTimeMax;
  if (!watching && !told_) agents_.clear();
}

Time AgentRoster::complete_at() const {
  if (told_ || watched_since_ == kTimeMax) return {INT64_MIN};
  return watched_since_ + OfferPool::kGathering * 2;
}

std::vector<AgentId> AgentRoster::matching(const Service& service, Time now) {
  if (service.removed) return {};
  std::set<AgentId> all;
  for (const Instance& instance : service.instances) {
    if (instance.is_lost() || instance.given_up()) continue;
    all.insert(instance.agent);
    if (!told_) agents_[instance.agent].seen = now;
  }
  if (!told_) {
    std::erase_if(agents_, [&](const auto& one) {
      return now - one.second.seen >= kMemory || drains(one.first);
    });
  }
  const Version* const version =
      service.canaries() > 0 ? &*service.stable : launched_version(service);
  const auto& constraints = (version != nullptr ? *version : service.target).task.constraints;
  for (const auto& [id, agent] : agents_) {
    const auto holds = [this, &info = agent.info](const auto& one) {
      return filter_.holds(one, *info);
    };
    if (agent.info && !std::all_of(constraints.begin(), constraints.end(), holds)) {
      all.erase(id);
    } else if (agent.offered) {
      all.insert(id);
    }
  }
  std::erase_if(all, [&](AgentId agent) { return drains(agent); });
  return {all.begin(), all.end()};
}

bool AgentRoster::may_match(AgentId agent, const std::vector<Constraint>& constraints) {
  const auto found = agents_.find(agent);
  if (found == agents_.end() || !found->second.info) return true;
  return std::ranges::all_of(
      constraints, [&](const Constraint& one) { return filter_.holds(one, *found->second.info); });
}

std::string AgentRoster::hostname(AgentId agent) const {
  const auto found = agents_.find(agent);
  return found != agents_.end() && found->second.info ? found->second.info->hostname.str()
                                                      : "an agent";
}

std::string AgentRoster::absence(AgentId agent) const {
  if (!told_) return "";
  const auto found = agents_.find(agent);
  if (found == agents_.end()) return "is unavailable";
  return found->second.offered ? "" : "is drained or deactivated";
}

const InverseOffer* AgentRoster::drain_of(AgentId agent) const {
  const InverseOffer* latest = nullptr;
  for (auto [one, end] = leaving_.equal_range(agent); one != end; ++one) {
    if (one->second.drains) latest = &one->second;
  }
  return latest;
}

bool AgentRoster::has_gpus(AgentId agent) const {
  const auto found = agents_.find(agent);
  return found != agents_.end() && found->second.info &&
         found->second.info->resources.gpus() > Quantity{};
}

void AgentRoster::note_leaving(std::span<const InverseOffer> offers) {
  for (const InverseOffer& offer : offers) leaving_.emplace(offer.agent, offer);
}

void AgentRoster::note_staying(std::span<const OfferId> offers) {
  const std::set<OfferId> ids(offers.begin(), offers.end());
  std::erase_if(leaving_, [&](const auto& one) { return ids.contains(one.second.id); });
}

Time AgentRoster::maintenance_of(AgentId agent) const {
  const auto found = leaving_.find(agent);
  return found == leaving_.end() ? kTimeMax : found->second.unavailability.start;
}

void AgentRoster::release(const State& state, Calls& calls) {
  if (leaving_.empty()) return;
  std::set<AgentId> used;
  for (const Service& service : state.services) {
    for (const Instance& instance : service.instances) {
      if (leaving_.contains(instance.agent)) used.insert(instance.agent);
    }
  }
  std::erase_if(leaving_, [&](const auto& one) {
    if (used.contains(one.first)) return false;
    calls.accept_inverse({.offers = {one.second.id}});
    return true;
  });
}

}  // namespace meseta::services
