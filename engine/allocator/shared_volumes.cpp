#include "engine/allocator/shared_volumes.hpp"

#include <algorithm>

#include "engine/base/check.hpp"

namespace meseta {

namespace {

Resource with_use_count_one(const Resource& resource) {
  Resource one = resource;
  one.uses = 1;
  return one;
}

template <class Visit>
void for_each_shared(const Resources& resources, Visit&& visit) {
  resources.for_each([&](const Resource& resource) {
    if (resource.shared) visit(resource);
  });
}

}  // namespace

SharedVolumes::Number SharedVolumes::find(AgentSlot agent, const Resource& resource) const {
  if (!any(agent)) return kNoSlot;
  const Resource sought = with_use_count_one(resource);
  const std::vector<Number>& held = by_agent_[agent];
  const auto at = std::lower_bound(
      held.begin(), held.end(), sought,
      [&](Number number, const Resource& other) { return volumes_[number].resource < other; });
  return at != held.end() && volumes_[*at].resource == sought ? *at : kNoSlot;
}

SharedVolumes::Number SharedVolumes::find_or_add(AgentSlot agent, const Resource& resource) {
  if (const Number found = find(agent, resource); found != kNoSlot) return found;
  if (by_agent_.size() <= agent) by_agent_.resize(agent + 1);
  const Resource one = with_use_count_one(resource);
  const Number number = volumes_.make({.resource = one, .scalars = Resources(one).scalars()});
  std::vector<Number>& held = by_agent_[agent];
  held.insert(std::lower_bound(held.begin(), held.end(), one,
                               [&](Number other, const Resource& sought) {
                                 return volumes_[other].resource < sought;
                               }),
              number);
  return number;
}

void SharedVolumes::forget(AgentSlot agent, Number volume) {
  std::erase(by_agent_[agent], volume);
  volumes_.release(volume);
}

void SharedVolumes::add(ClientSlot client, AgentSlot agent, const Resources& resources, Part part) {
  for_each_shared(resources, [&](const Resource& resource) {
    const Number number = find_or_add(agent, resource);
    Volume& volume = volumes_[number];
    volume.uses += resource.uses;
    if (by_client_.size() <= client) by_client_.resize(client + 1);
    std::vector<Hold>& holds = by_client_[client];
    const auto [place, fresh] =
        places_.insert(key(client, number), static_cast<std::uint32_t>(holds.size()));
    if (fresh) {
      holds.push_back({.volume = number});
      order_.charge_shared(client, number, volume.scalars);
    }
    holds[*place].of(part) += resource.uses;
  });
}

void SharedVolumes::take(ClientSlot client, AgentSlot agent, const Resources& resources,
                         Part part) {
  for_each_shared(resources, [&](const Resource& resource) {
    const Number number = find(agent, resource);
    CHECK(number != kNoSlot);
    const std::uint32_t* const place = places_.find(key(client, number));
    CHECK(place != nullptr);
    Hold& hold = by_client_[client][*place];
    CHECK(hold.of(part) >= resource.uses);
    hold.of(part) -= resource.uses;
    Volume& volume = volumes_[number];
    volume.uses -= resource.uses;
    if (hold.empty()) drop_hold(client, number);
    if (volume.uses == 0) forget(agent, number);
  });
}

void SharedVolumes::drop_hold(ClientSlot client, Number volume) {
  order_.discharge_shared(client, volume, volumes_[volume].scalars);
  std::vector<Hold>& holds = by_client_[client];
  const std::uint32_t place = *places_.find(key(client, volume));
  holds[place] = holds.back();
  *places_.find(key(client, holds[place].volume)) = place;
  holds.pop_back();
  places_.erase(key(client, volume));
}

std::uint64_t SharedVolumes::uses(AgentSlot agent, const Resource& volume) const {
  const Number number = find(agent, volume);
  return number == kNoSlot ? 0 : volumes_[number].uses;
}

Resources SharedVolumes::without_held(AgentSlot agent, const Resources& resources) const {
  if (!any(agent)) return resources;
  return resources.filter([&](const Resource& resource) {
    return !resource.shared || find(agent, resource) == kNoSlot;
  });
}

template <class Counts>
Quantities SharedVolumes::sum_where(std::span<const ClientSlot> clients, Counts&& counts) const {
  std::vector<Number> volumes;
  for (const ClientSlot client : clients) {
    if (client >= by_client_.size()) continue;
    for (const Hold& hold : by_client_[client]) {
      if (counts(hold)) volumes.push_back(hold.volume);
    }
  }
  std::sort(volumes.begin(), volumes.end());
  volumes.erase(std::unique(volumes.begin(), volumes.end()), volumes.end());
  Quantities sum;
  for (const Number volume : volumes) sum += volumes_[volume].scalars;
  return sum;
}

Quantities SharedVolumes::sum(std::span<const ClientSlot> clients, Part part) const {
  return sum_where(clients, [&](Hold hold) { return hold.of(part) > 0; });
}

Quantities SharedVolumes::sum(std::span<const ClientSlot> clients) const {
  return sum_where(clients, [](const Hold&) { return true; });
}

// A client must hold no shared volume while the order changes its blocked flag. So the client's
// volumes are discharged first, and charged again afterwards.
void SharedVolumes::set_blocked(ClientSlot client, bool blocked) {
  if (order_.blocked(client) == blocked) return;
  std::span<const Hold> holds;
  if (client < by_client_.size()) holds = by_client_[client];
  for (const Hold& hold : holds) {
    order_.discharge_shared(client, hold.volume, volumes_[hold.volume].scalars);
  }
  order_.set_blocked(client, blocked);
  for (const Hold& hold : holds) {
    order_.charge_shared(client, hold.volume, volumes_[hold.volume].scalars);
  }
}

}  // namespace meseta
