#include "services/reconcile/instance_slots.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "services/data/data_offers.hpp"
#include "services/reconcile/finished_instances.hpp"
#include "services/reconcile/suspicion.hpp"

namespace meseta::services {

namespace {

// Returns the position of the instance's slot. If the instance has no slot, the result is at least
// the number of slots.
std::size_t slot_of(const Service& service, std::span<const AgentId> agents, const Instance& one) {
  if (!service.terms.everywhere) return one.index;
  const auto found = std::lower_bound(agents.begin(), agents.end(), one.agent);
  return found != agents.end() && *found == one.agent ? found - agents.begin() : agents.size();
}

bool suits(const Service& service, const InstanceSlot& slot, const Instance& instance) {
  if (instance.stop_request.is_urgent()) return false;
  if (service.canaries() > 0 && slot.version != nullptr)
    return instance.version == slot.version->number;
  return is_acceptable(service, instance);
}

// Decides what happens to an instance that has no slot. An agent that reregisters can bring back a
// second instance for a slot. The slot then belongs to the serving instance, `rival`, and the other
// instance stays only while `rival` is not confirmed.
Assignment assign_surplus(const Service& service, Instance& instance, const Instance* rival,
                          const std::set<AgentId>& in_use) {
  const bool leaves = service.terms.everywhere && instance.stop_request.reason == StopReason::Drain;
  const bool is_kept = (leaves && in_use.contains(instance.agent) && !service.removed) ||
                       (rival != nullptr && !rival->confirmed);
  return {.instance = &instance,
          .intent = is_kept  ? Intent::Keep
                    : leaves ? Intent::Leave
                             : Intent::Remove,
          .shows_block = leaves};
}

Assignment assign_in_slot(const Service& service, const InstanceSlot& slot, Instance& instance,
                          const std::set<AgentId>& in_use) {
  const StopRequest& departure = instance.stop_request;
  const bool has_users = departure.reason == StopReason::Drain && !departure.overdue &&
                         in_use.contains(instance.agent);
  if (has_users || suits(service, slot, instance)) return {.instance = &instance};
  return {&instance, Intent::Replace, slot.version, /*shows_block=*/true};
}

}  // namespace

std::vector<InstanceSlot> slots_of(const Service& service, std::span<const AgentId> agents) {
  const bool numbered = !service.terms.everywhere;
  std::vector<InstanceSlot> slots(numbered ? service.terms.instances : agents.size());
  const std::uint32_t canaries = service.canaries();
  for (std::uint32_t i = 0; i < slots.size(); ++i) {
    slots[i] = numbered ? InstanceSlot{.index = i} : InstanceSlot{.agent = agents[i]};
    if (canaries == 0) {
      slots[i].version = launched_version(service);
    } else {
      slots[i].version = i + canaries < slots.size() ? &*service.stable : &service.target;
    }
  }
  for (const Binding& binding : service.bindings) {
    if (binding.index < slots.size()) slots[binding.index].agent = binding.agent;
  }
  return slots;
}

std::vector<InstanceSlot> empty_slots(const Service& service, std::span<const AgentId> agents) {
  std::vector<InstanceSlot> slots = slots_of(service, agents);
  for (const Instance& instance : service.instances) {
    const std::size_t slot = slot_of(service, agents, instance);
    if (slot < slots.size() && !instance.is_lost()) slots[slot].version = nullptr;
  }
  for (std::size_t slot = 0; slot < slots.size(); ++slot) {
    if (has_finished(service, slot)) slots[slot].version = nullptr;
  }
  std::erase_if(slots, [](const InstanceSlot& slot) { return slot.version == nullptr; });
  return slots;
}

Assignments assign_slots(Service& service, std::span<const AgentId> agents,
                         const std::set<AgentId>& in_use) {
  const std::vector<InstanceSlot> slots = slots_of(service, agents);
  std::vector<Instance*> live;
  for (Instance& instance : service.instances) {
    if (instance.live()) live.push_back(&instance);
  }
  std::stable_partition(live.begin(), live.end(), [](auto* one) { return one->is_reliable(); });
  std::vector<Assignment> list;
  list.reserve(live.size());
  std::vector<Instance*> in_slot(slots.size());
  for (Instance* const one : live) {
    const std::size_t slot = slot_of(service, agents, *one);
    const DataVolume* const volume = volume_of(service, one->index);
    const bool has_slot =
        slot < slots.size() && (volume == nullptr || volume->phase != DataVolume::Phase::Deleting);
    if (has_slot && in_slot[slot] == nullptr && !has_finished(service, slot)) {
      in_slot[slot] = one;
    } else {
      list.push_back(assign_surplus(service, *one, has_slot ? in_slot[slot] : nullptr, in_use));
    }
  }
  std::int64_t down = 0;
  for (std::size_t slot = slots.size(); slot-- > 0;) {
    Instance* const one = in_slot[slot];
    if (has_finished(service, slot)) continue;
    if ((one == nullptr || !one->is_reliable()) && !is_skipped(service, slots[slot].agent)) ++down;
    if (one != nullptr) list.push_back(assign_in_slot(service, slots[slot], *one, in_use));
  }
  return {std::move(list), DisruptionBudget::of_slots(service, down)};
}

bool fails_launches(const Service& service, AgentId agent) {
  const Suspect* const suspect = suspect_of(service, agent);
  return suspect != nullptr && suspect->blame != Suspect::Blame::Version;
}

Time update_vacancies(Service& service, std::span<const AgentId> agents, Time now) {
  constexpr Duration kRoomWait = seconds(5);
  constexpr Duration kRoomWaitInUpdate = seconds(30);
  std::vector<const Instance*> on(agents.size());
  for (const Instance& one : service.instances) {
    const std::size_t slot = slot_of(service, agents, one);
    if (slot < on.size() && !one.is_lost()) on[slot] = &one;
  }
  std::map<AgentId, Vacancy> before = std::exchange(service.progress.vacancies, {});
  std::size_t spare = std::max<std::size_t>(2, agents.size() / 10);
  Time next = kTimeMax;
  for (std::size_t slot = agents.size(); slot-- > 0;) {
    const Instance* const instance = on[slot];
    if (has_finished(service, slot)) continue;
    const bool fails = fails_launches(service, agents[slot]);
    if (instance != nullptr && instance->listed() && instance->proven && !fails) continue;
    Vacancy& vacancy = service.progress.vacancies[agents[slot]] = before[agents[slot]];
    const bool waits = instance == nullptr && now >= backoff_end(service, agents[slot]);
    vacancy.since = waits ? std::min(vacancy.since, now) : kTimeMax;
    const Time due =
        waits ? vacancy.since + (vacancy.updated ? kRoomWaitInUpdate : kRoomWait) : kTimeMax;
    if (now < due) next = std::min(next, due);
    vacancy.skipped = (fails || now >= due) && (!vacancy.updated || spare > 0);
    if (vacancy.skipped && vacancy.updated) --spare;
  }
  return next;
}

bool is_skipped(const Service& service, AgentId agent) {
  const auto found = service.progress.vacancies.find(agent);
  return found != service.progress.vacancies.end() && found->second.skipped;
}

bool is_complete_except_skipped(const Service& service, std::span<const AgentId> agents) {
  std::int64_t left = std::count_if(agents.begin(), agents.end(),
                                    [&](AgentId agent) { return !is_skipped(service, agent); });
  if (left == 0 || left == std::ssize(agents)) return false;
  for (const Instance& one : service.instances) {
    if (one.is_lost() || is_skipped(service, one.agent)) continue;
    if (!is_acceptable(service, one) || !one.is_reliable() || one.draining) return false;
    --left;
  }
  return left == finished_count(service);
}

}  // namespace meseta::services
