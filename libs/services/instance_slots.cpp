#include "services/instance_slots.hpp"

#include <algorithm>

#include "services/data_offers.hpp"
#include "services/prefetch.hpp"
#include "services/rollout_parts.hpp"
#include "services/suspicion.hpp"

namespace meseta::services {

namespace {

// At least the number of slots if it has none.
std::size_t slot_of(const Service& service, std::span<const AgentId> agents, const Instance& one) {
  if (!service.terms.everywhere) return one.index;
  const auto found = std::lower_bound(agents.begin(), agents.end(), one.agent);
  return found != agents.end() && *found == one.agent ? found - agents.begin() : agents.size();
}

bool suits(const Service& service, const InstanceSlot& slot, const Instance& instance) {
  if (instance.move >= Instance::Move::Stale) return false;
  if (service.canaries() > 0 && slot.version != nullptr)
    return instance.version == slot.version->number;
  return is_acceptable(service, instance);
}

bool fails_launches(const Service& service, AgentId agent) {
  const Suspect* const suspect = suspect_of(service, agent);
  return suspect != nullptr && suspect->blame != Suspect::Blame::Version;
}

// Returns when the next agent is passed.
Time review_vacancies(Service& service, std::span<const AgentId> agents, Time now) {
  constexpr Duration kRoomWait = seconds(5);
  constexpr Duration kRoomWaitInUpdate = seconds(30);
  std::vector<const Instance*> on(agents.size());
  for (const Instance& one : service.instances) {
    const std::size_t slot = slot_of(service, agents, one);
    if (slot < on.size() && one.phase != Instance::Phase::Lost) on[slot] = &one;
  }
  std::map<AgentId, Vacancy> before = std::exchange(service.progress.vacancies, {});
  std::size_t spare = std::max<std::size_t>(2, agents.size() / 10);
  Time next = kTimeMax;
  for (std::size_t slot = agents.size(); slot-- > 0;) {
    const Instance* const instance = on[slot];
    const bool fails = fails_launches(service, agents[slot]);
    if (instance != nullptr && instance->listed() && instance->proven && !fails) continue;
    Vacancy& vacancy = service.progress.vacancies[agents[slot]] = before[agents[slot]];
    const bool waits = instance == nullptr && now >= service.backoff.until();
    vacancy.since = waits ? std::min(vacancy.since, now) : kTimeMax;
    const Time due =
        waits ? vacancy.since + (vacancy.updated ? kRoomWaitInUpdate : kRoomWait) : kTimeMax;
    if (now < due) next = std::min(next, due);
    vacancy.passed = (fails || now >= due) && (!vacancy.updated || spare > 0);
    if (vacancy.passed && vacancy.updated) --spare;
  }
  return next;
}

bool is_passed(const Service& service, AgentId agent) {
  const auto found = service.progress.vacancies.find(agent);
  return found != service.progress.vacancies.end() && found->second.passed;
}

bool is_complete_but_for_passed(const Service& service, std::span<const AgentId> agents) {
  std::int64_t left = std::count_if(agents.begin(), agents.end(),
                                    [&](AgentId agent) { return !is_passed(service, agent); });
  if (left == 0 || left == std::ssize(agents)) return false;
  for (const Instance& one : service.instances) {
    if (one.phase == Instance::Phase::Lost || is_passed(service, one.agent)) continue;
    if (!is_acceptable(service, one) || !one.reliable() || one.draining) return false;
    --left;
  }
  return left == 0;
}

// One walk through the instances of a service, which stops those that can go.
class SlotRetirement {
 public:
  SlotRetirement(Service& service, std::span<const AgentId> agents, Publication publication,
                 Time now)
      : service_(service),
        agents_(agents),
        slots_(slots_of(service, agents)),
        publication_(publication),
        now_(now),
        healthy_(std::count_if(service.instances.begin(), service.instances.end(),
                               [](const Instance& one) { return one.reliable(); })) {}

  Time run(const std::set<AgentId>& in_use) {
    std::vector<Instance*> in_slot(slots_.size());
    // An agent that returns can bring a second one. Then the slot is that of the one that serves.
    std::vector<Instance*> live;
    for (Instance& instance : service_.instances) {
      if (instance.live()) live.push_back(&instance);
    }
    std::stable_partition(live.begin(), live.end(), [](auto* one) { return one->reliable(); });
    for (Instance* const one : live) {
      Instance& instance = *one;
      instance.stays = false;
      const std::size_t slot = slot_of(service_, agents_, instance);
      const DataVolume* const volume = volume_of(service_, instance.index);
      const bool deleted = volume != nullptr && volume->phase == DataVolume::Phase::Deleting;
      if (slot < slots_.size() && !deleted && in_slot[slot] == nullptr) {
        in_slot[slot] = &instance;
      } else if (waits_in_drain(instance, in_use) ||
                 (slot < slots_.size() && !deleted && !in_slot[slot]->confirmed)) {
        retain(instance);
      } else {
        stop(instance);
      }
    }
    for (std::size_t slot = 0; slot < slots_.size(); ++slot) down_ += is_down(slot, in_slot[slot]);
    for (std::size_t slot = slots_.size(); slot-- > 0;) {
      Instance* const instance = in_slot[slot];
      if (instance == nullptr) continue;
      const bool is_needed = instance->move == Instance::Move::Drain && !instance->overdue &&
                             in_use.contains(instance->agent);
      is_needed ? retain(*instance) : decide(slot, *instance);
    }
    return next_;
  }

 private:
  [[nodiscard]] bool is_down(std::size_t slot, const Instance* instance) const {
    return (instance == nullptr || !instance->reliable()) &&
           !is_passed(service_, slots_[slot].agent);
  }

  // The number of agents has fallen with the drain, so it is no bound of `at_least` here.
  [[nodiscard]] bool is_the_least(const Instance& instance) const {
    const std::int64_t least = service_.terms.everywhere && !instance.forced && !service_.removed
                                   ? service_.terms.at_least
                                   : at_least_for(service_, instance);
    return instance.healthy && healthy_ - (instance.reliable() ? 1 : 0) < least;
  }

  [[nodiscard]] bool waits_in_drain(Instance& instance, const std::set<AgentId>& in_use) const {
    if (!service_.terms.everywhere || instance.move != Instance::Move::Drain) return false;
    instance.stays = is_the_least(instance);
    return instance.stays || (in_use.contains(instance.agent) && !service_.removed);
  }

  void stop(Instance& instance) {
    healthy_ -= instance.reliable() ? 1 : 0;
    next_ = std::min(next_, dismiss(instance, service_.terms, publication_, now_));
  }

  void decide(std::size_t slot, Instance& instance) {
    if (suits(service_, slots_[slot], instance)) return retain(instance);
    const UpdateTerms& update = service_.terms.update;
    const std::int64_t others = down_ - is_down(slot, &instance);
    const bool is_needed =
        others >= std::max(update.at_once, update.unavailable) && !instance.overdue;
    instance.stays = is_the_least(instance);
    if (instance.stays || (instance.healthy && is_needed)) return retain(instance);
    if (!instance.healthy && instance.proven && is_needed && !take_health_turn(service_, now_)) {
      next_ = std::min(next_, next_health_turn(service_, now_));
      return;
    }
    const Version* const successor = slots_[slot].version;
    if (successor != nullptr && awaits_images(service_, instance, *successor, now_)) {
      // If the agent cannot pull, its instance serves on, and the others have their turns.
      if (!fails_launches(service_, instance.agent)) down_ = others + 1;
      return;
    }
    down_ = others + 1;
    if (service_.terms.everywhere) service_.progress.vacancies[instance.agent].updated = true;
    stop(instance);
  }

  Service& service_;
  std::span<const AgentId> agents_;
  std::vector<InstanceSlot> slots_;
  Publication publication_;
  Time now_;
  std::int64_t healthy_;
  std::int64_t down_ = 0;
  Time next_ = kTimeMax;
};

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
    if (slot < slots.size() && instance.phase != Instance::Phase::Lost)
      slots[slot].version = nullptr;
  }
  std::erase_if(slots, [](const InstanceSlot& slot) { return slot.version == nullptr; });
  return slots;
}

Time advance_slots(Service& service, std::span<const AgentId> agents, Publication publication,
                   Time now, const std::set<AgentId>& in_use) {
  const bool gets_agents = service.terms.instances == 0 && !agents.empty();
  if (gets_agents && service.stage == Service::Stage::Done && service.stable &&
      service.stable->number != service.target.number) {
    service.stage = Service::Stage::Rolling;  // The update has ended only for lack of agents.
  }
  if (service.terms.everywhere) service.terms.instances = static_cast<std::uint32_t>(agents.size());
  forget_lost(service);
  const Time watched = watch_health(service, now);
  const Time passes = review_vacancies(service, agents, now);
  const Time retired =
      std::min(passes, SlotRetirement(service, agents, publication, now).run(in_use));
  finish_if_complete(service);
  if (service.stage == Service::Stage::Rolling && is_complete_but_for_passed(service, agents))
    finish_update(service);
  // With a canary, the constraints of the stable version choose the agents.
  return gets_agents && service.canaries() > 0 ? now : std::min(watched, retired);
}

}  // namespace meseta::services
