#include "services/offers/agent_roster.hpp"

#include <algorithm>
#include <set>
#include <utility>

namespace meseta::services {

void AgentRoster::set_agents(std::span<const KnownAgent> agents) {
  has_agent_list_ = true;
  agents_.clear();
  for (const KnownAgent& agent : agents) agents_[agent.id] = {agent.info, agent.offered};
}

void AgentRoster::note_offers(std::span<const Offer> offers, Time now) {
  if (has_agent_list_ || collecting_since_ == kTimeMax) return;
  for (const Offer& offer : offers) agents_[offer.agent] = {.info = offer.info, .last_seen = now};
}

void AgentRoster::note_failed(AgentId agent) {
  if (!has_agent_list_) agents_.erase(agent);
}

void AgentRoster::reset() {
  inverse_offers_.clear();
  set_collecting(false, {});
}

void AgentRoster::set_collecting(bool watching, Time now) {
  collecting_since_ = watching ? std::min(collecting_since_, now) : kTimeMax;
  if (!watching && !has_agent_list_) agents_.clear();
}

Time AgentRoster::complete_at() const {
  if (has_agent_list_ || collecting_since_ == kTimeMax) return {INT64_MIN};
  return collecting_since_ + OfferPool::kGathering * 2;
}

std::vector<AgentId> AgentRoster::matching(const Service& service, Time now) {
  if (service.removed) return {};
  std::set<AgentId> all;
  for (const Instance& instance : service.instances) {
    if (instance.is_lost() || instance.is_abandoned()) continue;
    all.insert(instance.agent);
    if (!has_agent_list_) agents_[instance.agent].last_seen = now;
  }
  if (!has_agent_list_) {
    std::erase_if(agents_, [&](const auto& one) {
      return now - one.second.last_seen >= kRetention || is_draining(one.first);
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
  std::erase_if(all, [&](AgentId agent) { return is_draining(agent); });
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

std::string AgentRoster::absence_reason(AgentId agent) const {
  if (!has_agent_list_) return "";
  const auto found = agents_.find(agent);
  if (found == agents_.end()) return "is unavailable";
  return found->second.offered ? "" : "is drained or deactivated";
}

const InverseOffer* AgentRoster::drain_of(AgentId agent) const {
  const InverseOffer* latest = nullptr;
  for (auto [one, end] = inverse_offers_.equal_range(agent); one != end; ++one) {
    if (one->second.drains) latest = &one->second;
  }
  return latest;
}

bool AgentRoster::has_gpus(AgentId agent) const {
  const auto found = agents_.find(agent);
  return found != agents_.end() && found->second.info &&
         found->second.info->resources.gpus() > Quantity{};
}

void AgentRoster::add_inverse_offers(std::span<const InverseOffer> offers) {
  for (const InverseOffer& offer : offers) inverse_offers_.emplace(offer.agent, offer);
}

void AgentRoster::remove_inverse_offers(std::span<const OfferId> offers) {
  const std::set<OfferId> ids(offers.begin(), offers.end());
  std::erase_if(inverse_offers_, [&](const auto& one) { return ids.contains(one.second.id); });
}

Time AgentRoster::maintenance_of(AgentId agent) const {
  const auto found = inverse_offers_.find(agent);
  return found == inverse_offers_.end() ? kTimeMax : found->second.unavailability.start;
}

void AgentRoster::accept_inverse_offers(const State& state, Calls& calls) {
  if (inverse_offers_.empty()) return;
  std::set<AgentId> used;
  for (const Service& service : state.services) {
    for (const Instance& instance : service.instances) {
      if (inverse_offers_.contains(instance.agent)) used.insert(instance.agent);
    }
  }
  std::erase_if(inverse_offers_, [&](const auto& one) {
    if (used.contains(one.first)) return false;
    calls.accept_inverse({.offers = {one.second.id}});
    return true;
  });
}

}  // namespace meseta::services
