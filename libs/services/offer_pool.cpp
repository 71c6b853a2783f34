#include "services/offer_pool.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "engine/demand/copy.hpp"
#include "engine/event/declared_services.hpp"
#include "engine/resources/unnamed_cards.hpp"
#include "services/abilities/agent_fitness.hpp"
#include "services/host.hpp"
#include "services/offers/agent_fullness.hpp"
#include "services/offers/agent_rules.hpp"
#include "services/offers/instance_counts.hpp"
#include "services/offers/instance_shape.hpp"
#include "services/offers/offer_ranking.hpp"
#include "services/offers/unfit_reasons.hpp"
#include "services/policy.hpp"
#include "services/reconcile/instance_launch.hpp"
#include "services/reconcile/suspicion.hpp"
#include "services/rollout.hpp"

namespace meseta::services {

namespace {

bool starts_on(const Service& service, AgentId agent) {
  return std::any_of(service.instances.begin(), service.instances.end(),
                     [&](const Instance& one) { return one.is_starting() && one.agent == agent; });
}

// Describes an offer that lacks `resource`. Ports up to kSystemPortMax go only to a service that
// names them, so if only such ports are offered, the remedy says how to name one.
UnfitReason describe_shortage(const std::string& resource, const TaskSpec& task,
                              const Resources& offered) {
  UnfitReason reason{UnfitReason::Kind::Resources, "lacks " + resource};
  const Ranges ports = offered.ports();
  if (ports.empty() || ports.list().back().end > kSystemPortMax) return reason;
  for (const Port& port : task.ports) {
    if (port.host != 0 || !ports.contains(port.inner)) continue;
    const std::string number = std::to_string(port.inner);
    reason.remedy = "to use the agent's port " + number + ", write \"" + number + ":" + number +
                    "\" in `ports`";
  }
  return reason;
}

// Returns the amounts that an instance takes from this offer. `agents` has the total resources of
// the agents that the master has reported.
template <class Agents>
Quantities amounts_in(const Offer& offer, const TaskSpec& task, const Agents& agents) {
  const auto known = agents.find(offer.agent);
  const AgentInfo& agent = known == agents.end() ? *offer.info : *known->second;
  return (resources_of(task) + further_gpus(task, agent)).scalars();
}

}  // namespace

struct OfferPool::Candidate {
  std::size_t offer;
  bool has_maintenance;  // True if maintenance is planned for the agent.
  std::string place;
  std::uint32_t in_place;
  std::uint32_t on_host;
  std::uint32_t failures = 0;  // The number of times that the service has failed on this agent.
  bool failing = false;        // True if a launch of any service has failed on this agent.
  // True if a launch of this service has failed on this agent, so the agent gets only one instance
  // at a time.
  bool limited = false;
  // True if a launch of the service has failed somewhere, and the service has no instance on this
  // agent.
  bool untried = false;
  // True if the offer holds the resources that an ended instance of this service has released.
  bool kept = false;
  std::uint32_t fullness = 0;
  std::uint32_t unmet = 0;

  [[nodiscard]] OfferRanking::Rank rank(const InstanceCounts& counts, std::size_t number) const {
    return {.failures = failures,
            .failing = failing,
            .has_maintenance = has_maintenance,
            .not_kept = !kept,
            .in_place = counts.places.staying.members_in(in_place),
            .untried = untried,
            .unmet = unmet,
            .on_host = counts.hosts.staying.members_in(on_host),
            .all_on_host = counts.hosts.all.members_in(on_host),
            .fullness = fullness,
            .candidate = number};
  }
  // Both arguments must outlive the result.
  static OfferRanking ranking(const std::vector<Candidate>& all, const InstanceCounts& counts) {
    std::vector<std::uint32_t> places;
    places.reserve(all.size());
    for (const Candidate& one : all) places.push_back(one.in_place);
    return {places, [&](std::size_t number) { return all[number].rank(counts, number); }};
  }
};

void OfferPool::add(std::span<const Offer> offers, Time now) {
  const auto is_kept = [](const Held& held) { return !held.kept_for.empty(); };
  if (std::all_of(held_.begin(), held_.end(), is_kept)) gathering_ends_ = now + kGathering;
  for (Offer offer : offers) {
    // Only simulated offers name individual GPU cards. The names are removed so that the master
    // chooses the cards, because it knows which cards have failed.
    offer.resources = without_cards(offer.resources);
    if (offer.shape.view().starts_with(kKeptRoomMark)) {
      add_kept(offer, now);
    } else {
      held_.push_back({.offer = std::move(offer)});
    }
  }
}

// Adds an offer of resources that an ended instance has released. The tasks of a group end one
// after another and each causes its own offer, so offers for the same service, agent and role are
// merged.
void OfferPool::add_kept(const Offer& offer, Time now) {
  const std::string_view keeper = offer.shape.view().substr(kKeptRoomMark.size());
  auto held = std::find_if(held_.begin(), held_.end(), [&](const Held& one) {
    return one.kept_for == keeper && one.offer.agent == offer.agent && one.offer.role == offer.role;
  });
  if (held == held_.end()) {
    held = held_.insert(held, {.offer = offer, .kept_for = std::string(keeper)});
    held->offer.shape = {};
  } else {
    held->offer.resources += offer.resources;
  }
  held->kept.push_back(offer);
  held->kept_until = now + kKeptMin;
}

void OfferPool::remove(std::span<const OfferId> offers) {
  const auto is_named = [&](const Offer& offer) {
    return std::find(offers.begin(), offers.end(), offer.id) != offers.end();
  };
  std::erase_if(held_, [&](Held& held) {
    if (held.kept_for.empty()) return is_named(held.offer);
    std::erase_if(held.kept, [&](const Offer& part) {
      if (is_named(part)) held.offer.resources -= part.resources;
      return is_named(part);
    });
    return held.kept.empty();
  });
}

void OfferPool::hold_kept_offers(const Service& service,
                                 const std::function<bool(AgentId)>& wanted) {
  for (Held& held : held_) {
    if (held.kept_for == service.name) held.wanted = wanted(held.offer.agent);
  }
}

std::set<std::string> OfferPool::services_with_kept() const {
  std::set<std::string> names;
  for (const Held& held : held_) {
    if (!held.kept_for.empty()) names.insert(held.kept_for);
  }
  return names;
}

std::size_t OfferPool::merge_kept(std::size_t kept, const TaskSpec& task, std::uint64_t turn) {
  Held& from = held_[kept];
  const Quantities amounts = amounts_in(from.offer, task, agents_);
  if (share_of(from.offer.resources, amounts, task.ports, turn)) return kept;
  for (std::size_t i = 0; i < held_.size(); ++i) {
    Held& to = held_[i];
    if (!to.kept_for.empty() || !to.offer.shape.empty() || to.offer.agent != from.offer.agent ||
        to.offer.role != from.offer.role || !from.operations.empty() || !from.tasks.empty() ||
        !share_of(to.offer.resources + from.offer.resources, amounts, task.ports, turn))
      continue;
    to.offer.resources += std::exchange(from.offer.resources, {});
    for (Offer& part : std::exchange(from.kept, {})) to.kept.push_back(std::move(part));
    return i;
  }
  // Let answer() decline this offer. A master that preempts cannot free resources for a whole
  // instance while a part of those resources is offered.
  if (preemption_) from.outgrown = true;
  return kept;
}

Resources OfferPool::take_up_to(std::size_t offer, const Service& service,
                                const Quantities& amounts) {
  Held& held = held_[offer];
  if (!held.offer.shape.empty() || (!held.kept_for.empty() && held.kept_for != service.name))
    return {};
  const Quantities some = amounts.min(held.offer.resources.scalars());
  if (some.get(KnownName::Mem) < amounts.get(KnownName::Mem)) return {};
  Resources taken = share_of(held.offer.resources, some, {}, 0).value_or(Share()).resources;
  held.offer.resources -= taken;
  return taken;
}

std::optional<std::size_t> OfferPool::merge_to_include(std::size_t offer, const Resources& more) {
  Held& from = held_[offer];
  if (!from.kept_for.empty() && from.kept.empty()) return std::nullopt;
  if (from.offer.resources.contains(more)) return offer;
  for (std::size_t i = 0; i < held_.size(); ++i) {
    Held& to = held_[i];
    if (!to.kept_for.empty() || !to.offer.shape.empty() || to.offer.agent != from.offer.agent ||
        to.offer.role != from.offer.role || !from.operations.empty() || !from.tasks.empty() ||
        !to.offer.resources.contains(more))
      continue;
    if (from.kept_for.empty()) to.kept.push_back(from.offer);
    to.offer.resources += std::exchange(from.offer.resources, {});
    for (Offer& part : std::exchange(from.kept, {})) to.kept.push_back(std::move(part));
    // The offer has moved into `to`. An entry with a keeper and no `kept` offers is neither
    // accepted nor declined by answer().
    if (from.kept_for.empty()) from.kept_for = "-";
    return i;
  }
  return std::nullopt;
}

void OfferPool::set_agents(std::span<const KnownAgent> agents) {
  agents_.clear();
  for (const KnownAgent& agent : agents) agents_[agent.id] = agent.info;
}

void OfferPool::clear() { held_.clear(); }

bool OfferPool::has_copies() const {
  return std::any_of(held_.begin(), held_.end(),
                     [](const Held& held) { return !held.offer.shape.empty(); });
}

std::size_t OfferPool::avoided_agent_count(const Service& service) const {
  return failing_.size() + service.suspects.agents.size();
}

AgentFitness OfferPool::fitness_for(const Service& service, const TaskSpec& task) const {
  return {host_ == nullptr ? nullptr : host_->abilities(), service, task};
}

bool OfferPool::admits(Service& service, const TaskSpec& task, const AgentFitness& fitness,
                       const Offer& offer) {
  for (const Constraint& constraint : task.constraints) {
    if (filter_.holds(constraint, *offer.info)) continue;
    note_unfit_reason(service, offer.info->hostname.str(),
                      {.why = "does not meet '" + to_string(constraint) + "'"});
    return false;
  }
  if (fitness.is_awaited(offer.agent)) return false;
  // An instance with `all_gpus` needs to know how many GPUs the agent has, and the offer of a real
  // master does not say that.
  if (task.container.all_gpus && !agents_.contains(offer.agent) && offer.info->resources.empty())
    return false;
  if (fitness.is_unable(offer.agent)) {
    note_unfit_reason(service, offer.info->hostname.str(), fitness.unfit_reason(offer.agent));
    return false;
  }
  if (task.private_network && host_ != nullptr) {
    if (std::string problem = host_->network_problem(offer.agent); !problem.empty()) {
      note_unfit_reason(service, offer.info->hostname.str(),
                        {UnfitReason::Kind::Ability, std::move(problem)});
      return false;
    }
  }
  for (const Prerequisite& first : prerequisites_) {
    const auto holds = [&](const Constraint& one) { return filter_.holds(one, *offer.info); };
    if (first.ready.contains(offer.agent) ||
        !std::all_of(first.constraints.begin(), first.constraints.end(), holds))
      continue;
    note_unfit_reason(service, offer.info->hostname.str(),
                      {.why = !first.reason.empty() ? first.reason
                              : first.is_volume     ? "lacks the volume of " + first.service
                                                    : "has no healthy " + first.service + " yet"});
    return false;
  }
  return true;
}

bool OfferPool::violates_rules(Service& service, const Offer& offer) const {
  if (rules_ == nullptr) return false;
  const std::string rule = rules_->violation(service, *offer.info);
  if (!rule.empty())
    note_unfit_reason(service, offer.info->hostname.str(), {.why = "is ruled out: " + rule});
  return !rule.empty();
}

std::vector<OfferPool::Candidate> OfferPool::candidates(Service& service, const TaskSpec& task,
                                                        const AgentFitness& fitness,
                                                        InstanceCounts& counts) {
  std::vector<Candidate> found;
  for (std::size_t i = 0; i < held_.size(); ++i) {
    const Offer& offer = held_[i].offer;
    if (offer.role.view() != task.role || (offer_filter_ && !offer_filter_(offer))) continue;
    if (!offer.shape.empty() && offer.shape.view() != service.name) continue;
    const std::string& keeper = held_[i].kept_for;
    if (!keeper.empty() && (keeper != service.name || held_[i].kept.empty())) continue;
    if (!preemption_ && !offer.shape.empty() &&
        (!offer.unavailability.empty() || fitness.has_better_agent(offer.agent))) {
      // Ask for the offers of all agents, because only they show whether a better agent exists.
      service.compares_from = {};
      return {};
    }
    const AgentInfo& agent = *offer.info;
    const std::string host = agent.hostname.str();
    if (!admits(service, task, fitness, offer)) continue;
    const auto place = task.spread.empty() ? std::string() : property_of(agent, task.spread);
    if (!place) {
      note_unfit_reason(service, host, {.why = "has no " + task.spread + " to spread by"});
      continue;
    }
    Candidate one{i, !offer.unavailability.empty(), *place, counts.places.number(*place),
                  counts.hosts.number(host)};
    if (const Suspect* const suspect = suspect_of(service, offer.agent)) {
      one.failures = suspect->failures;
      one.limited = suspect->blame != Suspect::Blame::Version;
    }
    one.failing = failing_.contains(offer.agent);
    one.kept = !keeper.empty();
    one.unmet = fitness.unmet_needs(offer.agent);
    one.untried =
        !service.suspects.failures.empty() && counts.hosts.all.members_in(one.on_host) == 0;
    if (!one.limited || !starts_on(service, offer.agent)) found.push_back(std::move(one));
  }
  if (!task.data.empty()) set_fullness(found, task.data.megabytes);
  return found;
}

// Computes the fullness of each candidate's agent. The free resources of an agent can be spread
// over several offers, so the offers are summed up by agent first.
void OfferPool::set_fullness(std::vector<Candidate>& candidates, std::uint32_t megabytes) const {
  std::map<AgentId, Quantities> offered;
  for (const Held& held : held_) offered[held.offer.agent] += held.offer.resources.ordinary();
  std::vector<AgentCapacity> capacities;
  capacities.reserve(candidates.size());
  for (const Candidate& one : candidates) {
    const Offer& offer = held_[one.offer].offer;
    const auto known = agents_.find(offer.agent);
    const AgentInfo& agent = known == agents_.end() ? *offer.info : *known->second;
    capacities.push_back({agent.resources.ordinary(), offered[offer.agent]});
  }
  const std::vector<std::uint32_t> fullness = fullness_of(capacities, megabytes);
  for (std::size_t i = 0; i < candidates.size(); ++i) candidates[i].fullness = fullness[i];
}

std::vector<OfferPool::Placed> OfferPool::place(Service& service, const TaskSpec& task,
                                                std::uint32_t count, std::uint64_t turn, Time now) {
  if (held_.empty()) return {};
  Quantities amounts = resources_of(task).scalars();
  const Resources disk = disk_of(task.data.megabytes);
  InstanceCounts counts(service);
  const AgentFitness fitness = fitness_for(service, task);
  std::vector<Candidate> all = candidates(service, task, fitness, counts);
  OfferRanking left = Candidate::ranking(all, counts);
  std::vector<Placed> placed;
  for (auto next = left.best(); next && placed.size() < count; next = left.best()) {
    const Candidate* const best = &all[*next];
    Offer& offer = held_[best->offer].offer;
    if (task.container.all_gpus) amounts = amounts_in(offer, task, agents_);
    auto share = offer.resources.contains(disk)
                     ? share_of(offer.resources - disk, amounts, task.ports, turn + placed.size())
                     : refuse("unreserved disk for the data");
    const bool place_is_full = counts.is_full(task, best->in_place);
    const bool moves = counts.only_moves(service, placed.size());
    const bool no_better = moves && offer.unavailability.start <= horizon_;
    // An agent is offered to one role at a time, so the first offers to arrive may be only from the
    // agent on which the service has failed.
    const bool avoids = best->limited || (best->failures > 0 && offer.shape.empty());
    // A new volume always waits for more offers, because a volume from an earlier state may be in
    // an offer that has not arrived yet.
    const bool compares = !disk.empty() || avoids ||
                          (!best->kept && fitness.has_better_agent(offer.agent)) ||
                          (!task.spread.empty() && !best->kept &&
                           counts.places.staying.members_in(best->in_place) > 0);
    if (place_is_full) {
      note_unfit_reason(
          service, best->place,
          {UnfitReason::Kind::FullPlace, "already has as many instances as spread allows"});
    } else if (!disk.empty() && now < retry_time(service, offer.agent)) {
      note_unfit_reason(service, offer.info->hostname.str(), {.why = "had a recent failure"});
    } else if (violates_rules(service, offer)) {
      if (!preemption_) service.compares_from = {};
    } else if (!share || no_better) {
      note_unfit_reason(
          service, offer.info->hostname.str(),
          share ? UnfitReason{UnfitReason::Kind::Maintenance, "is scheduled for maintenance"}
                : describe_shortage(share.error().message, task, offer.resources));
    } else if (compares && now < gathering_ends_ && (!preemption_ || offer.shape.empty())) {
      gathering_roles_.insert(offer.role);
      service.unfit_reasons.clear();
      break;
    } else {
      offer.resources -= share->resources + disk;
      counts.places.add(best->in_place, true);
      counts.hosts.add(best->on_host, true);
      if (rules_ != nullptr) rules_->add(service, *offer.info);
      placed.push_back({best->offer, best->place, *std::move(share)});
      if (best->limited) left.drop_best();
      // One instance on an untried agent is enough to show whether the version can start, so the
      // remaining instances are ranked as usual.
      if (placed.size() == 1 && !service.suspects.failures.empty()) {
        for (Candidate& one : all) one.untried = false;
        left.rank_again();
      }
      continue;
    }
    if (best->kept) held_[best->offer].outgrown = true;
    left.drop_best();
  }
  placed.size() == count ? clear_unfit_reasons(service) : summarize_unfit_reasons(service);
  return placed;
}

std::optional<OfferPool::Placed> OfferPool::place_on(std::size_t offer, Service& service,
                                                     const TaskSpec& task,
                                                     const std::vector<Port>& ports,
                                                     std::uint64_t turn) {
  const Held& held = held_[offer];
  const Text& shape = held.offer.shape;
  if (!shape.empty() && !shape.view().starts_with(service.name + kSlotSeparator)) return {};
  if (!held.kept_for.empty() && (held.kept_for != service.name || held.kept.empty())) return {};
  if (held.offer.role.view() != task.role ||
      !admits(service, task, fitness_for(service, task), held.offer) ||
      violates_rules(service, held.offer))
    return {};
  if (!held.kept_for.empty()) offer = merge_kept(offer, task, turn);
  Offer& from = held_[offer].offer;
  const Quantities amounts = amounts_in(from, task, agents_);
  auto share = share_of(from.resources, amounts, reuse_host_ports(task.ports, ports), turn);
  if (!share) share = share_of(from.resources, amounts, task.ports, turn);
  if (!share) {
    note_unfit_reason(service, from.info->hostname.str(),
                      describe_shortage(share.error().message, task, from.resources));
    return {};
  }
  service.unfit_reasons.erase(from.info->hostname.str());
  from.resources -= share->resources;
  if (rules_ != nullptr) rules_->add(service, *from.info);
  return Placed{.offer = offer, .share = *std::move(share)};
}

void OfferPool::add_operation(std::size_t offer, Operation operation, const Resources& used) {
  Held& held = held_[offer];
  held.offer.resources -= used;
  if (const auto* const plain = std::get_if<Operation::Launch>(&operation.content)) {
    held.tasks.insert(held.tasks.end(), plain->tasks.begin(), plain->tasks.end());
  } else {
    held.operations.push_back(std::move(operation));
  }
}

void OfferPool::launch(const Placed& placed, Ref<TaskInfo> task) {
  held_[placed.offer].tasks.push_back(std::move(task));
}

Time OfferPool::answer(Calls& calls) {
  for (Held& held : held_) held.wanted = false;
  return answer(calls, kTimeMax);
}

Time OfferPool::answer(Calls& calls, Time now) {
  const std::set<Text> gathering = std::exchange(gathering_roles_, {});
  Time next = gathering.empty() ? kTimeMax : gathering_ends_;
  std::vector<Held> left;
  Decline decline;
  std::vector<OfferId> ids;
  for (Held& held : held_) {
    const bool is_kept = !held.kept_for.empty();
    ids.clear();
    for (const Offer& part : held.kept) ids.push_back(part.id);
    if (!is_kept) ids.push_back(held.offer.id);
    if (!held.tasks.empty())
      held.operations.push_back({.content = Operation::Launch{std::move(held.tasks)}});
    const bool is_young = now < held.kept_until;
    if (!held.operations.empty()) {
      calls.accept({ids, std::move(held.operations), Duration{}});
    } else if (is_kept ? !ids.empty() && (is_young || (held.wanted && !held.outgrown))
                       : gathering.contains(held.offer.role)) {
      if (is_young) next = std::min(next, held.kept_until);
      held.wanted = held.outgrown = false;
      left.push_back(std::move(held));
    } else {
      decline.offers.insert(decline.offers.end(), ids.begin(), ids.end());
    }
  }
  held_ = std::move(left);
  if (!decline.offers.empty()) calls.decline(std::move(decline));
  return next;
}

}  // namespace meseta::services
