#include "services/seats.hpp"

#include <algorithm>

#include "services/data_offers.hpp"
#include "services/rollout_parts.hpp"

namespace meseta::services {

namespace {

// At least the number of seats if it has none.
std::size_t seat_of(const Service& service, std::span<const AgentId> agents, const Instance& one) {
  if (service.has_data()) return one.index;
  const auto found = std::lower_bound(agents.begin(), agents.end(), one.agent);
  return found != agents.end() && *found == one.agent ? found - agents.begin() : agents.size();
}

bool suits(const Service& service, const Seat& seat, const Instance& instance) {
  if (instance.move >= Instance::Move::Stale) return false;
  if (service.canaries() > 0) return instance.version == seat.version->number;
  return is_acceptable(service, instance);
}

Time retire_from_seats(Service& service, std::span<const AgentId> agents, Publication publication,
                       Time now) {
  const std::vector<Seat> seats = seats_of(service, agents);
  std::vector<Instance*> seated(seats.size());
  Time next = kTimeMax;
  for (Instance& instance : service.instances) {
    if (!instance.live()) continue;
    const std::size_t seat = seat_of(service, agents, instance);
    const DataVolume* const volume = volume_of(service, instance.index);
    const bool deleted = volume != nullptr && volume->phase == DataVolume::Phase::Deleting;
    if (seat < seats.size() && !deleted && seated[seat] == nullptr) {
      seated[seat] = &instance;
    } else {
      next = std::min(next, dismiss(instance, service.terms, publication, now));
    }
  }
  const std::int64_t most =
      std::max(service.terms.update.at_once, service.terms.update.unavailable);
  std::int64_t down = std::count_if(seated.begin(), seated.end(), [](const Instance* one) {
    return one == nullptr || !one->reliable();
  });
  for (std::size_t seat = seats.size(); seat-- > 0;) {
    if (seated[seat] == nullptr) continue;
    Instance& instance = *seated[seat];
    const std::int64_t others = down - (instance.reliable() ? 0 : 1);
    if (suits(service, seats[seat], instance) || (instance.healthy && others >= most)) {
      retain(instance);
    } else {
      down = others + 1;
      next = std::min(next, dismiss(instance, service.terms, publication, now));
    }
  }
  return next;
}

}  // namespace

std::vector<Seat> seats_of(const Service& service, std::span<const AgentId> agents) {
  std::vector<Seat> seats(service.has_data() ? service.terms.instances : agents.size());
  const std::uint32_t canaries = service.canaries();
  for (std::uint32_t i = 0; i < seats.size(); ++i) {
    seats[i] = service.has_data() ? Seat{.index = i} : Seat{.agent = agents[i]};
    if (canaries == 0) {
      seats[i].version = launched_version(service);
    } else {
      seats[i].version = i + canaries < seats.size() ? &*service.stable : &service.target;
    }
  }
  return seats;
}

std::vector<Seat> empty_seats(const Service& service, std::span<const AgentId> agents) {
  std::vector<Seat> seats = seats_of(service, agents);
  for (const Instance& instance : service.instances) {
    const std::size_t seat = seat_of(service, agents, instance);
    if (seat < seats.size() && instance.phase != Instance::Phase::Lost)
      seats[seat].version = nullptr;
  }
  std::erase_if(seats, [](const Seat& seat) { return seat.version == nullptr; });
  return seats;
}

Time advance_seats(Service& service, std::span<const AgentId> agents, Publication publication,
                   Time now) {
  const bool gets_agents = service.terms.instances == 0 && !agents.empty();
  if (gets_agents && service.stage == Service::Stage::Done && service.stable &&
      service.stable->number != service.target.number) {
    service.stage = Service::Stage::Rolling;  // The update has ended only for lack of agents.
  }
  if (service.terms.everywhere) service.terms.instances = static_cast<std::uint32_t>(agents.size());
  forget_lost(service);
  const Time watched = watch_health(service, now);
  const Time retired = retire_from_seats(service, agents, publication, now);
  finish_if_complete(service);
  // With a canary, the constraints of the stable version choose the agents.
  return gets_agents && service.canaries() > 0 ? now : std::min(watched, retired);
}

}  // namespace meseta::services
