#include "services/offer_pool.hpp"

#include <algorithm>
#include <map>
#include <tuple>
#include <utility>

#include "engine/resources/text_form.hpp"
#include "services/rollout.hpp"

namespace meseta::services {

// The instances of one service in each place and on each host.
struct OfferPool::Crowds {
  struct Crowd {
    std::uint32_t staying = 0;
    std::uint32_t all = 0;  // With those that are being replaced.

    void add(bool stays) {
      staying += stays ? 1 : 0;
      ++all;
    }
  };

  explicit Crowds(const Service& service) {
    for (const Instance& instance : service.instances) {
      if (instance.phase == Instance::Phase::Lost) continue;
      const bool stays = is_acceptable(service, instance);
      places[instance.place].add(stays);
      hosts[instance.hostname].add(stays);
    }
  }

  std::map<std::string, Crowd> places;
  std::map<std::string, Crowd> hosts;
};

struct OfferPool::Candidate {
  std::size_t offer;
  bool leaves;  // Maintenance is planned.
  std::string place;
  Crowds::Crowd* in_place;
  Crowds::Crowd* on_host;

  [[nodiscard]] auto rank() const {
    return std::tuple(leaves, in_place->staying, on_host->staying, on_host->all, offer);
  }
};

void OfferPool::add(std::span<const Offer> offers, Time now) {
  if (held_.empty()) gathered_ = now + kGathering;
  for (const Offer& offer : offers) held_.push_back({.offer = offer});
}

void OfferPool::remove(std::span<const OfferId> offers) {
  std::erase_if(held_, [&](const Held& held) {
    return std::find(offers.begin(), offers.end(), held.offer.id) != offers.end();
  });
}

void OfferPool::clear() { held_.clear(); }

bool OfferPool::has_copies() const {
  return std::any_of(held_.begin(), held_.end(),
                     [](const Held& held) { return !held.offer.shape.empty(); });
}

std::vector<OfferPool::Candidate> OfferPool::candidates(Service& service, const TaskSpec& task,
                                                        Crowds& crowds) {
  std::string& obstacle = service.obstacle;
  std::vector<Candidate> found;
  for (std::size_t i = 0; i < held_.size(); ++i) {
    const Offer& offer = held_[i].offer;
    if (offer.role.view() != task.role) continue;
    if (!offer.shape.empty() && offer.shape.view() != service.name) continue;
    if (!preemption_ && !offer.shape.empty() && !offer.unavailability.empty()) {
      service.compares_from = {};  // Only all offers show whether there is a better agent.
      return {};
    }
    const AgentInfo& agent = *offer.info;
    const std::string host = agent.hostname.str();
    const auto unmet = std::find_if(task.constraints.begin(), task.constraints.end(),
                                    [&](const auto& one) { return !filter_.holds(one, agent); });
    const auto place = task.spread.empty() ? std::string() : property_of(agent, task.spread);
    if (unmet != task.constraints.end()) {
      obstacle = host + " does not meet '" + to_string(*unmet) + "'";
    } else if (!place) {
      obstacle = host + " has no " + task.spread + " to spread by";
    } else {
      found.push_back(
          {i, !offer.unavailability.empty(), *place, &crowds.places[*place], &crowds.hosts[host]});
    }
  }
  return found;
}

std::vector<OfferPool::Placed> OfferPool::place(Service& service, const TaskSpec& task,
                                                std::uint32_t count, std::uint64_t turn, Time now) {
  if (held_.empty()) return {};
  const Quantities amounts = parse_resources(task.resources).value_or(Resources()).scalars();
  Crowds crowds(service);
  std::vector<Candidate> left = candidates(service, task, crowds);
  std::vector<Placed> placed;
  while (placed.size() < count && !left.empty()) {
    const auto best = std::min_element(
        left.begin(), left.end(), [](const auto& a, const auto& b) { return a.rank() < b.rank(); });
    Offer& offer = held_[best->offer].offer;
    auto share = share_of(offer.resources, amounts, task.ports, turn + placed.size());
    const bool crowded = task.spread_max > 0 && best->in_place->all >= task.spread_max;
    if (crowded || !share) {
      service.obstacle = crowded ? best->place + " has the most instances that spread allows"
                                 : offer.info->hostname.str() + " lacks " + share.error().message;
      std::swap(*best, left.back());
      left.pop_back();
    } else if (!task.spread.empty() && best->in_place->staying > 0 && now < gathered_) {
      gathers_ = true;
      service.obstacle.clear();
      break;
    } else {
      offer.resources -= share->resources;
      best->in_place->add(true);
      best->on_host->add(true);
      placed.push_back({best->offer, best->place, *std::move(share)});
    }
  }
  if (placed.size() == count) service.obstacle.clear();
  return placed;
}

void OfferPool::launch(const Placed& placed, Ref<TaskInfo> task) {
  held_[placed.offer].tasks.push_back(std::move(task));
}

Time OfferPool::answer(Calls& calls) {
  const bool gathers = std::exchange(gathers_, false);
  std::vector<Held> kept;
  Decline decline;
  for (Held& held : held_) {
    if (!held.tasks.empty()) {
      calls.accept(launch_on({held.offer.id}, std::move(held.tasks), Duration{}));
    } else if (gathers) {
      kept.push_back(std::move(held));
    } else {
      decline.offers.push_back(held.offer.id);
    }
  }
  held_ = std::move(kept);
  if (!decline.offers.empty()) calls.decline(std::move(decline));
  return gathers ? gathered_ : kTimeMax;
}

}  // namespace meseta::services
