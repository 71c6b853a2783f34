#include "services/data_offers.hpp"

#include <algorithm>
#include <charconv>
#include <utility>

#include "services/shared_data.hpp"
#include "services/suspicion.hpp"

namespace meseta::services {

namespace {

constexpr Duration kDestroyRepeat = seconds(4);
constexpr Duration kRemovalPatience = minutes(10);  // For an agent's answer, which can be lost.
constexpr Duration kAgentPatience = minutes(3);
constexpr std::size_t kReleasedMax = 10'000;
constexpr std::size_t kRefusalSizeMax = 500;

Resources alone(const Resource& resource) {
  Resources all;
  all.add(resource);
  return all;
}

auto place_of(Service& service, std::uint32_t index) {
  return std::partition_point(service.volumes.begin(), service.volumes.end(),
                              [&](const DataVolume& one) { return one.index < index; });
}

void locate(DataVolume& volume, const Offer& offer) {
  volume.agent = offer.agent;
  volume.hostname = offer.info->hostname.str();
  volume.address = (offer.info->ip.empty() ? offer.info->hostname : offer.info->ip).str();
}

// As the name of a task, so that the answer shows the service and the index.
Text operation_id(const Service& service, const DataVolume& volume, const char* verb, Time now) {
  return Text(task_name(service.name, volume.index).str() + "." + verb + "." +
              std::to_string(now.ns));
}

// The record of an offered volume. Null if it is none of this state.
DataVolume* recognize(Service& service, std::uint32_t index, const Offer& offer,
                      const Resource& disk) {
  DataVolume* volume = volume_of(service, index);
  // Its files are not where the program would look for them.
  const bool has_folders = disk.disk->persistence_id.view().ends_with(kFoldersSuffix);
  if (has_folders == service.target.task.container.data_folders.empty()) return nullptr;
  if (volume == nullptr && index < service.terms.instances) {
    volume = &*service.volumes.insert(place_of(service, index), {.index = index});
  }
  if (volume == nullptr) return nullptr;
  if (volume->phase == DataVolume::Phase::Creating) {
    *volume = {.index = index,
               .id = disk.disk->persistence_id.str(),
               .mark = std::string(volume_mark(disk)),
               .phase = DataVolume::Phase::Ready,
               .role = offer.role.str(),
               .place = property_of(*offer.info, service.target.task.spread).value_or(""),
               .proven = volume->proven && volume->mark == volume_mark(disk),
               .unused = volume->unused && volume->mark == volume_mark(disk)};
  }
  if (volume->mark != volume_mark(disk)) return nullptr;
  volume->megabytes = static_cast<std::uint32_t>(disk.scalar.milli / 1'000);
  locate(*volume, offer);
  return volume;
}

Resources reserved_disk(const Owner& owner, const DataVolume& volume) {
  return disk_of(volume.megabytes)
      .push_reservation({.type = ReservationType::Dynamic,
                         .role = Text(volume.role),
                         .principal = Text(owner.principal),
                         .labels = {{Text(kVolumeLabel), Text(volume.mark)}}});
}

}  // namespace

Resources disk_with_volume(const Owner& owner, const TaskSpec& task, const DataVolume& volume) {
  Resource disk = reserved_disk(owner, volume).list().front();
  disk.disk = make_ref(Disk{.persistence_id = Text(volume.id),
                            .persistence_principal = Text(owner.principal),
                            .container_path = Text(task.data.folder())});
  return alone(disk);
}

DataVolume* volume_of(Service& service, std::uint32_t index) {
  const auto found = place_of(service, index);
  return found != service.volumes.end() && found->index == index ? &*found : nullptr;
}

std::map<std::uint32_t, DataOffers::Offered> DataOffers::tend(Service& service, OfferPool& offers,
                                                              Time now) {
  const std::string prefix = owner_.name + "." + service.name + ".";
  std::map<std::uint32_t, Offered> usable;
  for (std::size_t i = 0; i < offers.size(); ++i) {
    const Offer& offer = offers.at(i);
    if (offer.role.view() != service.target.task.role) continue;
    for (const Resource& disk : offer.resources.reserved_to(offer.role.view()).list()) {
      const std::string_view mark = volume_mark(disk);
      if (!mark.starts_with(prefix) ||
          disk.reservations->back().principal.view() != owner_.principal)
        continue;
      if (!disk.persistent_volume()) {
        release(service, offers, i, disk, now);
        continue;
      }
      std::uint32_t index = UINT32_MAX;
      std::from_chars(mark.data() + prefix.size(), mark.data() + mark.size(), index);
      DataVolume* const volume = recognize(service, index, offer, disk);
      if (volume == nullptr) continue;
      if (volume->phase == DataVolume::Phase::Ready) {
        usable[index] = {i, alone(disk)};
      } else if (volume->asked == kTimeMax || now - volume->asked >= kDestroyRepeat) {
        volume->asked = now;
        volume->leftover.clear();
        offers.operate(
            i, {operation_id(service, *volume, "destroy", now), Operation::Destroy{alone(disk)}},
            alone(disk));
      }
    }
  }
  for (DataVolume& volume : service.volumes) {
    if (volume.phase == DataVolume::Phase::Creating) {
      volume.asked = std::min(volume.asked, now);
    } else if (!volume.proven && !usable.contains(volume.index)) {
      repeat_creation(service, volume, offers, now);
    }
  }
  std::erase_if(service.volumes, [&](const DataVolume& one) {
    const bool in_vain = !one.refusal.empty() && one.index >= service.terms.instances;
    if (one.phase != DataVolume::Phase::Creating) return false;
    const bool has_failed = !one.refusal.empty() && !one.forbidden;
    const bool is_over = has_failed || now - one.asked >= kCreationPatience;
    if (is_over && !one.forbidden) note_failed_volume(service, one, now);
    return in_vain || is_over;
  });
  return usable;
}

void DataOffers::repeat_creation(Service& service, DataVolume& volume, OfferPool& offers,
                                 Time now) const {
  for (const Instance& instance : service.instances) {
    if (instance.index != volume.index || instance.phase == Instance::Phase::Lost) continue;
    volume.asked = kTimeMax;
    return;
  }
  volume.asked = std::min(volume.asked, now);
  if (now - volume.asked < kCreationPatience) return;
  const Resources reserved = reserved_disk(owner_, volume);
  const Resources plain = disk_of(volume.megabytes);
  for (std::size_t i = 0; i < offers.size(); ++i) {
    const Offer& offer = offers.at(i);
    // An agent that has lost the creation may have lost its id with it.
    const bool succeeds =
        now - volume.asked >= kAgentPatience && offer.info->hostname.view() == volume.hostname;
    if ((offer.agent != volume.agent && !succeeds) || offer.role.view() != volume.role) continue;
    const bool is_reserved = offer.resources.contains(reserved);
    if (!is_reserved && !offer.resources.contains(plain)) continue;
    if (!is_reserved) offers.operate(i, {.content = Operation::Reserve{.resources = reserved}});
    offers.operate(i,
                   {operation_id(service, volume, "create", now),
                    Operation::Create{disk_with_volume(owner_, service.target.task, volume)}},
                   is_reserved ? reserved : plain);
    volume.asked = now;
    return;
  }
}

// Reserved disk without a volume is left when one was destroyed, or could not be made.
void DataOffers::release(Service& service, OfferPool& offers, std::size_t offer,
                         const Resource& disk, Time now) {
  const std::string mark(volume_mark(disk));
  const auto is_whole = [&](const DataVolume& one) {
    return one.mark == mark && disk.scalar.milli / 1'000 >= one.megabytes;
  };
  const auto volume = std::find_if(service.volumes.begin(), service.volumes.end(), is_whole);
  if (volume != service.volumes.end() && volume->phase == DataVolume::Phase::Ready) {
    if (volume->proven) volume->refusal = "it was destroyed from outside";
    return;
  }
  if (volume != service.volumes.end() && volume->phase == DataVolume::Phase::Deleting) {
    volume->asked = std::min(volume->asked, now);
    const bool has_failed = !volume->leftover.empty();
    if (!volume->erased && !has_failed && now - volume->asked < kRemovalPatience) return;
    if (!has_failed) service.volumes.erase(volume);
  }
  if (released_.size() == kReleasedMax) released_.clear();
  if (!released_.insert(mark).second) return;
  offers.operate(offer, {.content = Operation::Unreserve{alone(disk)}}, alone(disk));
}

void DataOffers::create(Service& service, const TaskSpec& task,
                        std::span<const std::uint32_t> indexes, OfferPool& offers, Time now,
                        Time wall) const {
  const auto places =
      offers.place(service, task, static_cast<std::uint32_t>(indexes.size()), 0, now);
  for (std::size_t i = 0; i < places.size(); ++i) {
    const std::string id = volume_id(owner_.name, service.name, task, indexes[i]);
    DataVolume volume{.index = indexes[i],
                      .id = id,
                      .mark = id + "/" + std::to_string(wall.ns),
                      .role = task.role,
                      .megabytes = task.data.megabytes,
                      .place = places[i].place,
                      .asked = now,
                      .unused = true};
    locate(volume, offers.offer(places[i]));
    const Resources reserved = reserved_disk(owner_, volume);
    offers.operate(places[i].offer, {operation_id(service, volume, "reserve", now),
                                     Operation::Reserve{.resources = reserved}});
    offers.operate(places[i].offer, {operation_id(service, volume, "create", now),
                                     Operation::Create{disk_with_volume(owner_, task, volume)}});
    service.volumes.insert(place_of(service, indexes[i]), std::move(volume));
  }
}

Service* DataOffers::hear(State& state, const OperationStatus& status) {
  Service* const service = state.find(service_of(status.operation));
  if (service == nullptr) return nullptr;
  DataVolume* const volume =
      volume_of(*service, static_cast<std::uint32_t>(launch_number_of(status.operation)));
  if (volume == nullptr) return nullptr;
  const auto is = [&](const char* verb) {
    return status.operation.view().find(verb) != std::string_view::npos;
  };
  if (status.state == OperationState::Finished && status.agent == volume->agent) {
    if (is(".create.") || is(".destroy.")) volume->proven = true;
    if (is(".destroy.")) {
      volume->erased = volume->phase == DataVolume::Phase::Deleting;
      service->asked = false;
    }
  }
  if (status.state == OperationState::Failed && is(".destroy.") &&
      volume->phase == DataVolume::Phase::Deleting) {
    volume->leftover = status.message.view().substr(0, kRefusalSizeMax);
  }
  if (status.state == OperationState::Error) {
    // Without the right to destroy it, the instance can only try that volume again.
    if (is(".destroy.") && std::exchange(volume->abandoned, false)) {
      volume->phase = DataVolume::Phase::Ready;
      service->asked = false;
      return service;
    }
    if (volume->refusal.empty()) volume->forbidden = true;
  }
  const bool failed =
      status.state == OperationState::Error || status.state == OperationState::Failed;
  // The first refusal is the cause of the others.
  if (failed && volume->refusal.empty()) {
    volume->refusal = status.message.view().substr(0, kRefusalSizeMax);
  }
  return service;
}

}  // namespace meseta::services
