// This file has the code with which ServicesPolicy launches the instances of a service that has
// slots. See reconcile/instance_slots.hpp.
#include <algorithm>
#include <map>
#include <utility>

#include "services/data/bindings.hpp"
#include "services/data/data_copies.hpp"
#include "services/data/data_offers.hpp"
#include "services/data/host_paths.hpp"
#include "services/data/shared_data.hpp"
#include "services/network/address_book.hpp"
#include "services/offers/agent_roster.hpp"
#include "services/offers/demand_shapes.hpp"
#include "services/offers/unfit_reasons.hpp"
#include "services/policy.hpp"
#include "services/reconcile/instance_slots.hpp"
#include "services/reconcile/suspicion.hpp"
#include "services/report/condition.hpp"

namespace meseta::services {

namespace {

// How long a volume that must grow waits for an offer of the free disk on its agent.
constexpr Duration kGrowthTimeout = seconds(6);
// How often a waiting service is checked. It must be polled, because no event signals the end of a
// wait for a volume or an agent.
constexpr Duration kSlotCheckInterval = seconds(5);

std::string forget_command(const Service& service, std::uint32_t index) {
  return "`meseta data forget " + service.name + " --index " + std::to_string(index) + "`";
}

std::string volume_wait_reason(const Service& service, const DataVolume& volume,
                               const AgentRoster& agents) {
  const std::string name = "volume " + std::to_string(volume.index) + " on " + volume.hostname;
  if (!volume.erase_failure.empty()) {
    return name + ": " + volume.erase_failure + "; remove the files on that machine, then use " +
           forget_command(service, volume.index);
  }
  const std::string absence = agents.absence_reason(volume.agent);
  const std::string why = volume.refusal.empty() ? (absence.empty() ? "" : ", which " + absence)
                                                 : ": " + volume.refusal;
  if (volume.phase == DataVolume::Phase::Ready) return "waits for its " + name + why;
  const std::string verb = volume.phase == DataVolume::Phase::Creating ? "make" : "delete";
  return (volume.refusal.empty() ? verb + "s " : "cannot " + verb + " ") + name + why;
}

// Returns true if the previous instance of this slot is lost and may still be running. A service
// with data does not need this check, because the offer of a volume proves that its previous
// instance has ended.
bool has_lost_instance(const Service& service, const InstanceSlot& slot) {
  return service.stops_first() && !service.has_data() &&
         std::any_of(service.instances.begin(), service.instances.end(), [&](const Instance& one) {
           return service.terms.everywhere ? one.agent == slot.agent : one.index == slot.index;
         });
}

AgentId agent_of(Service& service, const InstanceSlot& slot) {
  const DataVolume* const volume = service.has_data() ? volume_of(service, slot.index) : nullptr;
  return volume != nullptr ? volume->agent : slot.agent;
}

std::vector<Port> ports_of(Service& service, std::uint32_t index) {
  if (const DataVolume* const volume = volume_of(service, index)) return volume->ports;
  const Binding* const binding = binding_of(service, index);
  return binding == nullptr ? std::vector<Port>() : binding->ports;
}

// Returns the indexes of the offers, keyed by agent id for a service with `instances: all`, and by
// hostname for a service with bindings.
std::multimap<std::string, std::size_t> offers_by_host(const Service& service,
                                                       const OfferPool& offers) {
  std::multimap<std::string, std::size_t> found;
  for (std::size_t i = 0; !service.has_data() && i < offers.size(); ++i) {
    const Offer& offer = offers.at(i);
    found.emplace(
        service.terms.everywhere ? meseta::to_string(offer.agent) : offer.info->hostname.str(), i);
  }
  return found;
}

std::string host_of(Service& service, const InstanceSlot& slot) {
  const Binding* const binding = binding_of(service, slot.index);
  return binding != nullptr ? binding->hostname : meseta::to_string(slot.agent);
}

// Returns a task that describes what an agent must have to take the first of the `unbound` slots.
// For slot 0, this includes the needs of the services that share its volume.
TaskSpec task_for_unbound(const State& state, const Service& service,
                          const std::vector<InstanceSlot>& unbound) {
  const TaskSpec& task = unbound.back().version->task;
  return unbound.front().index == 0 ? with_sharers(state, service, task) : task;
}

std::string slots_wait_reason(Service& service, const std::vector<InstanceSlot>& empty,
                              const AgentRoster& agents) {
  for (const DataVolume& volume : service.volumes) {
    if (volume.phase != DataVolume::Phase::Ready)
      return volume_wait_reason(service, volume, agents);
  }
  if (empty.empty()) return "";
  const std::string more =
      empty.size() == 1 ? "" : "; " + std::to_string(empty.size()) + " instances wait";
  if (service.terms.everywhere) {
    return "waits for free capacity on " + agents.hostname(empty.front().agent) + more;
  }
  if (const Binding* const binding = binding_of(service, empty.front().index)) {
    std::string absence = agents.absence_reason(binding->agent);
    if (has_lost_instance(service, empty.front()))
      absence = (absence.empty() ? "is unavailable" : absence) +
                "; if it is lost or has rejoined as a new agent, see " +
                forget_command(service, binding->index);
    return "waits for its folder on " + binding->hostname +
           (absence.empty() ? "" : ", which " + absence) + more;
  }
  const DataVolume* const volume = volume_of(service, empty.front().index);
  return volume == nullptr ? "" : volume_wait_reason(service, *volume, agents) + more;
}

// Returns true if the service waits for something that only the offers of all agents can show: free
// disk for a copy or for a growing volume, the agent that has a volume, or a copy that must be
// deleted.
bool needs_offer_scan(const Service& service, const AgentRoster& agents) {
  const auto is_due = [&](const DataVolume& copy) {
    return copy.phase == DataVolume::Phase::Deleting && copy.erase_failure.empty() &&
           (!copy.confirmed || agents.absence_reason(copy.agent).empty());
  };
  return has_transfers(service) || std::ranges::any_of(service.copies, is_due) ||
         std::ranges::any_of(service.volumes,
                             [](auto& one) { return one.undersized_since != kTimeMax; });
}

}  // namespace

bool ServicesPolicy::awaits_growth(Service& service, const InstanceSlot& slot, std::size_t offer,
                                   const Resources& volume, Time now) {
  DataVolume& own = *volume_of(service, slot.index);
  const std::uint32_t wanted = slot.version->task.data.megabytes;
  if (own.megabytes >= wanted) own.growth_failure.clear();
  if (own.megabytes < wanted && own.undersized_since == kTimeMax) {
    own.undersized_since = now;
    own.growth_failure.clear();
    // Revive offers, because the offer with the free disk may have been declined.
    service.asked = false;
  }
  if (own.megabytes < wanted && own.growth_failure.empty()) {
    service.due = std::min(service.due, own.undersized_since + kGrowthTimeout);
    if (now < own.undersized_since + kGrowthTimeout) {
      data_->grow(service, own, {offer, volume}, wanted, offers_, now);
      return true;
    }
    own.growth_failure =
        own.hostname + " lacks free disk space; see `meseta data move " + service.name + "`";
  }
  own.undersized_since = kTimeMax;
  return false;
}

bool ServicesPolicy::take_slot(Service& service, const InstanceSlot& slot, std::size_t offer,
                               const Resources& volume, Time now) {
  auto placed = offers_.place_on(offer, service, slot.version->task, ports_of(service, slot.index),
                                 state_.launches);
  if (!placed) return false;
  bool is_first = false;
  if (DataVolume* const own = volume_of(service, slot.index)) {
    is_first = std::exchange(own->unused, false);
    placed->share.resources += volume;
    own->ports = placed->share.ports;
    own->refusal.clear();
    std::erase_if(service.instances,
                  [&](const Instance& lost) { return lost.index == slot.index; });
  }
  launch(service, *slot.version, *placed, slot.index, now);
  service.instances.back().first_on_volume = is_first;
  return true;
}

// No volume is created if an agent already has a volume with the same id that this state has no
// record of. That volume will be offered when its agent has free capacity.
void ServicesPolicy::make_volumes(Service& service, std::vector<InstanceSlot>& unbound, Time now) {
  const std::string& name = service.name_in_volumes();
  std::erase_if(unbound, [&](const InstanceSlot& slot) {
    const std::string index = std::to_string(slot.index);
    const std::string id = volume_id(owner_.name, name, slot.version->task, slot.index);
    const std::string& role = slot.version->task.role;
    const bool is_old = std::ranges::count(service.copies, id, &DataVolume::id) > 0;
    std::string host = is_old ? "" : host_->host_of_volume(id, role);
    if (host.empty())
      host =
          host_->host_of_copy(volume_id(owner_.name, name, {}, slot.index), role, service.copies);
    if (!host.empty())
      note_wait(service, {ConditionKind::Volume, "waits for its volume " + index + " on " + host});
    const bool has_folders = id.ends_with(kFoldersSuffix);
    const std::string other = host_->host_of_volume(
        has_folders ? volume_id(owner_.name, name, {}, slot.index) : id + kFoldersSuffix, role);
    if (!other.empty()) {
      note_wait(service, {ConditionKind::WrongVolume,
                          "its volume " + index + " on " + other + " was created for data." +
                              (has_folders ? "path" : "folders"),
                          "keep that setting, or use `meseta volumes destroy`"});
    }
    return !host.empty() || !other.empty();
  });
  if (unbound.empty()) return;
  std::vector<std::uint32_t> indexes;
  indexes.reserve(unbound.size());
  for (const InstanceSlot& slot : unbound) indexes.push_back(slot.index);
  if ((indexes.front() == 0 && is_shared(state_, service)) || paths_->starts_alone(service))
    indexes.resize(1);
  data_->create(service, task_for_unbound(state_, service, unbound), indexes, offers_, now,
                host_->wall_time(now));
  std::erase_if(unbound,
                [&](const auto& slot) { return volume_of(service, slot.index) != nullptr; });
}

std::vector<InstanceSlot> ServicesPolicy::take_slots(Service& service,
                                                     std::vector<InstanceSlot>& empty, Time now) {
  std::map<std::uint32_t, DataOffers::Offered> volumes;
  if (service.has_data()) volumes = data_->reconcile_volumes(service, offers_, now);
  if (empty.empty()) return {};
  const auto offered = offers_by_host(service, offers_);
  // A task that the scheduler had dropped and is now killing has no slot, but it may still write to
  // the same folder as a new instance.
  const auto is_given_up = [](const Instance& one) { return one.is_abandoned(); };
  const bool is_blocked =
      ((service.has_data() || service.stops_first()) && awaits_stray(service)) ||
      (service.has_bindings() && std::ranges::any_of(service.instances, is_given_up));
  std::vector<InstanceSlot> unbound;
  std::erase_if(empty, [&](const InstanceSlot& slot) {
    if (is_paused(service, slot.index)) return true;
    const AgentId agent = agent_of(service, slot);
    const bool launches = launched_version(service) != nullptr;
    const bool is_awaited = !agent.valid() && service.has_data() && is_shared(state_, service);
    const TaskSpec& task = slot.version->task;
    if ((is_awaited ? awaits_paths(service, task, now)
                    : awaits_prerequisites(service, task, now)) ||
        now < retry_time(service, agent))
      return true;
    if (const auto found = volumes.find(slot.index); found != volumes.end()) {
      const auto& [offer, volume] = found->second;
      return !launches || (!awaits_growth(service, slot, offer, volume, now) &&
                           take_slot(service, slot, offer, volume, now));
    }
    if (is_blocked || has_lost_instance(service, slot)) return false;
    if (!agent.valid()) unbound.push_back(slot);
    const auto [first, last] = offered.equal_range(host_of(service, slot));
    return agent.valid() && std::any_of(first, last, [&](const auto& one) {
             return take_slot(service, slot, one.second, {}, now);
           });
  });
  if (unbound.empty()) return {};
  if (service.has_data()) {
    make_volumes(service, unbound, now);
  } else {
    if (!awaits_starts(service)) place_slots(service, unbound, now);
    std::erase_if(empty, [&](const InstanceSlot& slot) {
      return !slot.agent.valid() && binding_of(service, slot.index) != nullptr;
    });
  }
  return unbound;
}

OfferRequests::Need ServicesPolicy::fill_slots(Service& service, Time now) {
  const auto agents =
      service.terms.everywhere ? agents_->matching(service, now) : std::vector<AgentId>();
  std::vector<InstanceSlot> empty;
  if (service.terms.everywhere || now >= service.backoff.until())
    empty = empty_slots(service, agents);
  const bool only_makes_volume = service.stage == Service::Stage::Waiting && !service.stable &&
                                 service.volumes.empty() && service.terms.instances > 0 &&
                                 service.has_data() && is_shared(state_, service);
  if (only_makes_volume) empty = {{.index = 0, .version = &service.target}};
  const std::vector<InstanceSlot> unbound = take_slots(service, empty, now);
  offers_.hold_kept_offers(service, [&](AgentId agent) {
    const std::vector<InstanceSlot> waiting = empty_slots(service, agents);
    return std::any_of(waiting.begin(), waiting.end(),
                       [&](const InstanceSlot& slot) { return agent_of(service, slot) == agent; });
  });
  empty.empty() ? clear_unfit_reasons(service) : summarize_unfit_reasons(service);
  const std::string wait = slots_wait_reason(service, empty, *agents_);
  // If a reason for waiting was already recorded, that reason is why the slots are empty, so no
  // second reason is added.
  if (!wait.empty() && service.waits.empty())
    note_wait(service,
              {service.terms.everywhere ? ConditionKind::AgentRoom : ConditionKind::Volume, wait});

  OfferRequests::Need need{&service, static_cast<std::uint32_t>(empty.size())};
  const bool searches = service.terms.everywhere && !service.removed && !agents_->has_agent_list();
  const bool looks = needs_offer_scan(service, *agents_);
  if (wait.empty() && empty.empty() && !searches && !looks) return need;
  need.all_offer_roles = {service.target.task.role};
  if (service.stable && !service.has_data())
    need.all_offer_roles.push_back(service.stable->task.role);
  service.due = std::min(service.due, now + kSlotCheckInterval);
  if (!host_->master_preempts()) return need;
  if (service.unplaced == 0) service.compares_from = now + OfferRequests::kPatience;
  demand_shapes_->add_slots(need, empty);
  need.scan_needs += looks ? 1 : 0;
  need.rescans = need.rescans || looks;
  if (!unbound.empty()) {
    const bool is_first_alone = unbound.front().index == 0 && is_shared(state_, service);
    demand_shapes_->add_unbound(
        need, paths_->confined(service, task_for_unbound(state_, service, unbound)),
        is_first_alone ? 1 : static_cast<std::uint32_t>(unbound.size()), now);
  }
  return need;
}

}  // namespace meseta::services
