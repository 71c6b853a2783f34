#include "services/instance_slots.hpp"

#include <algorithm>

#include "services/data_offers.hpp"
#include "services/rollout_parts.hpp"

namespace meseta::services {

namespace {

// At least the number of slots if it has none.
std::size_t slot_of(const Service& service, std::span<const AgentId> agents, const Instance& one) {
  if (service.has_data()) return one.index;
  const auto found = std::lower_bound(agents.begin(), agents.end(), one.agent);
  return found != agents.end() && *found == one.agent ? found - agents.begin() : agents.size();
}

bool suits(const Service& service, const InstanceSlot& slot, const Instance& instance) {
  if (instance.move >= Instance::Move::Stale) return false;
  if (service.canaries() > 0) return instance.version == slot.version->number;
  return is_acceptable(service, instance);
}

Time retire_from_slots(Service& service, std::span<const AgentId> agents, Publication publication,
                       Time now) {
  const std::vector<InstanceSlot> slots = slots_of(service, agents);
  std::vector<Instance*> in_slot(slots.size());
  Time next = kTimeMax;
  for (Instance& instance : service.instances) {
    if (!instance.live()) continue;
    const std::size_t slot = slot_of(service, agents, instance);
    const DataVolume* const volume = volume_of(service, instance.index);
    const bool deleted = volume != nullptr && volume->phase == DataVolume::Phase::Deleting;
    if (slot < slots.size() && !deleted && in_slot[slot] == nullptr) {
      in_slot[slot] = &instance;
    } else {
      next = std::min(next, dismiss(instance, service.terms, publication, now));
    }
  }
  const std::int64_t most =
      std::max(service.terms.update.at_once, service.terms.update.unavailable);
  std::int64_t down = std::count_if(in_slot.begin(), in_slot.end(), [](const Instance* one) {
    return one == nullptr || !one->reliable();
  });
  for (std::size_t slot = slots.size(); slot-- > 0;) {
    if (in_slot[slot] == nullptr) continue;
    Instance& instance = *in_slot[slot];
    const std::int64_t others = down - (instance.reliable() ? 0 : 1);
    if (suits(service, slots[slot], instance) || (instance.healthy && others >= most)) {
      retain(instance);
    } else {
      down = others + 1;
      next = std::min(next, dismiss(instance, service.terms, publication, now));
    }
  }
  return next;
}

}  // namespace

std::vector<InstanceSlot> slots_of(const Service& service, std::span<const AgentId> agents) {
  std::vector<InstanceSlot> slots(service.has_data() ? service.terms.instances : agents.size());
  const std::uint32_t canaries = service.canaries();
  for (std::uint32_t i = 0; i < slots.size(); ++i) {
    slots[i] = service.has_data() ? InstanceSlot{.index = i} : InstanceSlot{.agent = agents[i]};
    if (canaries == 0) {
      slots[i].version = launched_version(service);
    } else {
      slots[i].version = i + canaries < slots.size() ? &*service.stable : &service.target;
    }
  }
  return slots;
}

std::vector<InstanceSlot> empty_slots(const Service& service, std::span<const AgentId> agents) {
  std::vector<InstanceSlot> slots = slots_of(service, agents);
  for (const Instance& instance : service.instances) {
    const std::size_t slot = slot_of(service, agents, instance);
    if (slot < slots.size() && instance.phase != Instance::Phase::Lost)
      slots[slot].version = nullptr;
  }
  std::erase_if(slots, [](const InstanceSlot& slot) { return slot.version == nullptr; });
  return slots;
}

Time advance_slots(Service& service, std::span<const AgentId> agents, Publication publication,
                   Time now) {
  const bool gets_agents = service.terms.instances == 0 && !agents.empty();
  if (gets_agents && service.stage == Service::Stage::Done && service.stable &&
      service.stable->number != service.target.number) {
    service.stage = Service::Stage::Rolling;  // The update has ended only for lack of agents.
  }
  if (service.terms.everywhere) service.terms.instances = static_cast<std::uint32_t>(agents.size());
  forget_lost(service);
  const Time watched = watch_health(service, now);
  const Time retired = retire_from_slots(service, agents, publication, now);
  finish_if_complete(service);
  // With a canary, the constraints of the stable version choose the agents.
  return gets_agents && service.canaries() > 0 ? now : std::min(watched, retired);
}

}  // namespace meseta::services
