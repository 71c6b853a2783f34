// How the policy launches the instances of a service that has slots.
#include <algorithm>
#include <map>

#include "services/address_book.hpp"
#include "services/agent_roster.hpp"
#include "services/data_offers.hpp"
#include "services/instance_slots.hpp"
#include "services/misfits.hpp"
#include "services/policy.hpp"
#include "services/room_shapes.hpp"

namespace meseta::services {

namespace {

constexpr Duration kSlotReview = seconds(5);  // Waits for volumes and agents end without an event.

// It may use a volume that this state does not know. A new one would start the service empty.
const Text* stray_of(const State& state, const Service& service) {
  for (const auto& [task, stray] : state.strays) {
    if (service_of(task) == service.name) return &task;
  }
  return nullptr;
}

std::string wait_for(const DataVolume& volume, const AgentRoster& agents) {
  const std::string name = "volume " + std::to_string(volume.index) + " on " + volume.hostname;
  if (!volume.leftover.empty()) {
    return name + ": " + volume.leftover + "; remove them there, then use `meseta data forget`";
  }
  const std::string absence = agents.absence(volume.agent);
  const std::string why = volume.refusal.empty() ? (absence.empty() ? "" : ", which " + absence)
                                                 : ": " + volume.refusal;
  if (volume.phase == DataVolume::Phase::Ready) return "waits for its " + name + why;
  const std::string verb = volume.phase == DataVolume::Phase::Creating ? "make" : "delete";
  return (volume.refusal.empty() ? verb + "s " : "cannot " + verb + " ") + name + why;
}

std::string wait_of(Service& service, const std::vector<InstanceSlot>& empty,
                    const AgentRoster& agents) {
  for (const DataVolume& volume : service.volumes) {
    if (volume.phase != DataVolume::Phase::Ready) return wait_for(volume, agents);
  }
  if (empty.empty()) return "";
  const std::string more =
      empty.size() == 1 ? "" : "; " + std::to_string(empty.size()) + " instances wait";
  if (!service.has_data())
    return "waits for room on " + agents.hostname(empty.front().agent) + more;
  const DataVolume* const volume = volume_of(service, empty.front().index);
  return volume == nullptr ? "" : wait_for(*volume, agents) + more;
}

}  // namespace

OfferRequests::Need ServicesPolicy::fill_slots(Service& service, Time now) {
  const auto agents =
      service.terms.everywhere ? agents_->matching(service, now) : std::vector<AgentId>();
  std::map<std::uint32_t, DataOffers::Offered> volumes;
  if (service.has_data()) volumes = data_->tend(service, offers_, now);
  std::multimap<AgentId, std::size_t> offered;
  for (std::size_t i = 0; !agents.empty() && i < offers_.size(); ++i)
    offered.emplace(offers_.at(i).agent, i);

  const auto take = [&](const InstanceSlot& slot, std::size_t offer, DataVolume* volume) {
    const auto ports = volume != nullptr ? volume->ports : std::vector<Port>();
    auto placed = offers_.place_on(offer, service, slot.version->task, ports, state_.launches);
    if (!placed) return false;
    if (volume != nullptr) {
      placed->share.resources += volumes[slot.index].volume;
      volume->ports = placed->share.ports;
      volume->refusal.clear();
      std::erase_if(service.instances,
                    [&](const Instance& lost) { return lost.index == slot.index; });
    }
    launch(service, *slot.version, *placed, slot.index, now);
    return true;
  };
  std::vector<InstanceSlot> empty;
  if (now >= service.backoff.until()) empty = empty_slots(service, agents);
  std::vector<std::uint32_t> without_volume;
  std::erase_if(empty, [&](const InstanceSlot& slot) {
    if (lacks_address(service, slot.version->task)) return true;
    if (const auto found = volumes.find(slot.index); found != volumes.end()) {
      return take(slot, found->second.offer, volume_of(service, slot.index));
    }
    if (service.has_data() && volume_of(service, slot.index) == nullptr)
      without_volume.push_back(slot.index);
    const auto [first, last] = offered.equal_range(slot.agent);
    return std::any_of(first, last,
                       [&](const auto& one) { return take(slot, one.second, nullptr); });
  });
  const Text* const stray =
      service.has_data() && !empty.empty() ? stray_of(state_, service) : nullptr;
  if (stray != nullptr) {
    service.hindrance = "the unknown instance " + stray->str() + " may have its volume";
  } else if (!without_volume.empty()) {
    data_->create(service, empty.back().version->task, without_volume, offers_, now,
                  host_->wall_time(now));
  }
  empty.empty() ? clear_misfits(service) : sum_up_misfits(service);
  const std::string wait = wait_of(service, empty, *agents_);
  if (service.hindrance.empty()) service.hindrance = wait;

  OfferRequests::Need need{&service, static_cast<std::uint32_t>(empty.size())};
  const bool searches = service.terms.everywhere && !service.removed && !agents_->told();
  if (wait.empty() && empty.empty() && !searches) return need;
  need.whole = {service.target.task.role};
  if (service.stable && !service.has_data()) need.whole.push_back(service.stable->task.role);
  service.due = std::min(service.due, now + kSlotReview);
  if (!host_->master_preempts()) return need;
  if (service.unplaced == 0) service.compares_from = now + OfferRequests::kPatience;
  rooms_->add_slots(need, empty);
  std::erase_if(without_volume, [&](auto index) { return volume_of(service, index) != nullptr; });
  if (stray == nullptr && !without_volume.empty()) {
    const auto count = static_cast<std::uint32_t>(without_volume.size());
    rooms_->add_free(need, empty.back().version->task, count, now);
  }
  return need;
}

}  // namespace meseta::services
