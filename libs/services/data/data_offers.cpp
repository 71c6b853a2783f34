#include "services/data/data_offers.hpp"

#include <algorithm>
#include <charconv>
#include <utility>

#include "services/data/data_copies.hpp"
#include "services/data/shared_data.hpp"
#include "services/reconcile/suspicion.hpp"

namespace meseta::services {

namespace {

constexpr Duration kDestroyRetryInterval = seconds(4);
// How long to wait for an agent to confirm that it has removed a volume's files. The confirmation
// can be lost.
constexpr Duration kRemovalTimeout = minutes(10);
constexpr Duration kAgentTimeout = minutes(3);
constexpr std::size_t kReleasedMax = 10'000;
constexpr std::size_t kRefusalSizeMax = 500;

Resources as_resources(const Resource& resource) {
  Resources all;
  all.add(resource);
  return all;
}

auto volume_position(Service& service, std::uint32_t index) {
  return std::partition_point(service.volumes.begin(), service.volumes.end(),
                              [&](const DataVolume& one) { return one.index < index; });
}

void set_location(DataVolume& volume, const Offer& offer) {
  volume.agent = offer.agent;
  volume.hostname = offer.info->hostname.str();
  volume.address = (offer.info->ip.empty() ? offer.info->hostname : offer.info->ip).str();
}

// Returns an id for an operation on the volume. The id begins like a task name, so that the service
// and the index can be read from the operation's status.
Text operation_id(const Service& service, const DataVolume& volume, const char* verb, Time now) {
  const bool has_others = !service.copies.empty() || !service.transfers.empty();
  return Text(task_name(service.name, volume.index).str() + "." + verb + "." +
              std::to_string(now.ns) + (has_others ? "." + volume.id : ""));
}

DataVolume* volume_of_operation(Service& service, const Text& operation) {
  for (DataVolume& copy : service.copies) {
    if (operation.view().ends_with("." + copy.id)) return &copy;
  }
  DataVolume* const volume =
      volume_of(service, static_cast<std::uint32_t>(launch_number_of(operation)));
  const bool names_one = std::ranges::count(operation.view(), '.') > 3;
  return volume != nullptr && (!names_one || operation.view().ends_with("." + volume->id))
             ? volume
             : nullptr;
}

// Forgets deleted copies that their agents never confirmed, after kCreationTimeout. A copy that
// was abandoned before its agent created it may never be offered.
void forget_unconfirmed_copies(Service& service, Time now) {
  std::erase_if(service.copies, [&](DataVolume& copy) {
    if (copy.phase != DataVolume::Phase::Deleting || copy.confirmed) return false;
    copy.requested_at = std::min(copy.requested_at, now);
    return now - copy.requested_at >= DataOffers::kCreationTimeout;
  });
}

// Finds or creates the record for a volume that is offered, and updates the record from the offer.
// Returns null if the volume does not belong to this state.
DataVolume* recognize(Service& service, std::uint32_t index, const Offer& offer,
                      const Resource& disk) {
  DataVolume* volume = volume_of(service, index);
  // Ignore a volume that has folders if the task expects none, or the reverse. Its files would not
  // be where the program looks for them.
  const bool has_folders = disk.disk->persistence_id.view().ends_with(kFoldersSuffix);
  if (has_folders == service.target.task.container.data_folders.empty()) return nullptr;
  if (volume == nullptr && index < service.terms.instances) {
    volume = &*service.volumes.insert(volume_position(service, index), {.index = index});
  }
  if (volume == nullptr) return nullptr;
  if (volume->phase == DataVolume::Phase::Creating) {
    *volume = {.index = index,
               .id = disk.disk->persistence_id.str(),
               .mark = std::string(volume_mark(disk)),
               .phase = DataVolume::Phase::Ready,
               .role = offer.role.str(),
               .place = property_of(*offer.info, service.target.task.spread).value_or(""),
               .confirmed = volume->confirmed && volume->mark == volume_mark(disk),
               .unused = volume->unused && volume->mark == volume_mark(disk)};
  }
  if (volume->mark != volume_mark(disk)) return nullptr;
  volume->megabytes = static_cast<std::uint32_t>(disk.scalar.milli / 1'000);
  set_location(*volume, offer);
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
  return as_resources(disk);
}

DataVolume* volume_of(Service& service, std::uint32_t index) {
  const auto found = volume_position(service, index);
  return found != service.volumes.end() && found->index == index ? &*found : nullptr;
}

std::map<std::uint32_t, DataOffers::Offered> DataOffers::reconcile_volumes(Service& service,
                                                                           OfferPool& offers,
                                                                           Time now) {
  const std::string prefix = owner_.name + "." + service.name_in_volumes() + ".";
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
      DataVolume* const copy = copy_with(service, mark);
      if (copy != nullptr) set_location(*copy, offer);
      DataVolume* const volume = copy != nullptr ? copy : recognize(service, index, offer, disk);
      if (volume == nullptr) continue;
      if (volume->phase == DataVolume::Phase::Deleting) {
        destroy(service, *volume, {i, as_resources(disk)}, offers, now);
      } else if (copy == nullptr) {
        usable[index] = {i, as_resources(disk)};
      }
    }
  }
  forget_unconfirmed_copies(service, now);
  for (DataVolume& volume : service.volumes) {
    if (volume.phase == DataVolume::Phase::Creating) {
      volume.requested_at = std::min(volume.requested_at, now);
    } else if (!volume.confirmed && !usable.contains(volume.index)) {
      repeat_creation(service, volume, offers, now);
    }
  }
  std::erase_if(service.volumes, [&](const DataVolume& one) {
    const bool in_vain = !one.refusal.empty() && one.index >= service.terms.instances;
    if (one.phase != DataVolume::Phase::Creating) return false;
    const bool has_failed = !one.refusal.empty() && !one.forbidden;
    const bool has_ended = has_failed || now - one.requested_at >= kCreationTimeout;
    if (has_ended && !one.forbidden) note_failed_volume(service, one, now);
    return in_vain || has_ended;
  });
  return usable;
}

void DataOffers::destroy(const Service& service, DataVolume& volume, const Offered& offered,
                         OfferPool& offers, Time now) const {
  if (volume.requested_at != kTimeMax && now - volume.requested_at < kDestroyRetryInterval) return;
  volume.requested_at = now;
  volume.erase_failure.clear();
  offers.add_operation(
      offered.offer,
      {operation_id(service, volume, "destroy", now), Operation::Destroy{offered.volume}},
      offered.volume);
}

void DataOffers::grow(const Service& service, const DataVolume& volume, const Offered& offered,
                      std::uint32_t megabytes, OfferPool& offers, Time now) const {
  DataVolume addition = volume;
  addition.megabytes = megabytes - volume.megabytes;
  const Resources plain = disk_of(addition.megabytes);
  const auto offer = offers.merge_to_include(offered.offer, plain);
  if (!offer) return;
  const Resources reserved = reserved_disk(owner_, addition);
  offers.add_operation(
      *offer,
      {operation_id(service, volume, "add", now), Operation::Reserve{.resources = reserved}},
      plain);
  offers.add_operation(
      *offer,
      {operation_id(service, volume, "grow", now), Operation::GrowVolume{offered.volume, reserved}},
      offered.volume);
}

void DataOffers::repeat_creation(Service& service, DataVolume& volume, OfferPool& offers,
                                 Time now) const {
  for (const Instance& instance : service.instances) {
    if (instance.index != volume.index || instance.is_lost()) continue;
    volume.requested_at = kTimeMax;
    return;
  }
  volume.requested_at = std::min(volume.requested_at, now);
  if (now - volume.requested_at < kCreationTimeout) return;
  const Resources reserved = reserved_disk(owner_, volume);
  const Resources plain = disk_of(volume.megabytes);
  for (std::size_t i = 0; i < offers.size(); ++i) {
    const Offer& offer = offers.at(i);
    // An agent that has lost the created volume may have lost its agent id too. So after
    // kAgentTimeout, any agent with the same hostname is accepted.
    const bool succeeds = now - volume.requested_at >= kAgentTimeout &&
                          offer.info->hostname.view() == volume.hostname;
    if ((offer.agent != volume.agent && !succeeds) || offer.role.view() != volume.role) continue;
    const bool is_reserved = offer.resources.contains(reserved);
    if (!is_reserved && !offer.resources.contains(plain)) continue;
    if (!is_reserved)
      offers.add_operation(i, {.content = Operation::Reserve{.resources = reserved}});
    offers.add_operation(i,
                         {operation_id(service, volume, "create", now),
                          Operation::Create{disk_with_volume(owner_, service.target.task, volume)}},
                         is_reserved ? reserved : plain);
    volume.requested_at = now;
    return;
  }
}

// Releases reserved disk that has no volume on it. Such a reservation is left when a volume was
// destroyed, or could not be created.
void DataOffers::release(Service& service, OfferPool& offers, std::size_t offer,
                         const Resource& disk, Time now) {
  const std::string mark(volume_mark(disk));
  const auto is_whole = [&](const DataVolume& one) {
    return one.mark == mark && disk.scalar.milli / 1'000 >= one.megabytes;
  };
  std::vector<DataVolume>& all =
      copy_with(service, mark) != nullptr ? service.copies : service.volumes;
  const auto volume = std::find_if(all.begin(), all.end(), is_whole);
  const auto has_not_grown = [&](const DataVolume& one) {
    return one.mark == mark && !one.growth_failure.empty() && one.phase == DataVolume::Phase::Ready;
  };
  // This disk was reserved to enlarge a volume, and the enlargement has failed.
  if (std::ranges::any_of(service.volumes, has_not_grown)) {
    return offers.add_operation(offer, {.content = Operation::Unreserve{as_resources(disk)}},
                                as_resources(disk));
  }
  if (volume != all.end() && volume->phase == DataVolume::Phase::Ready) {
    if (volume->confirmed) volume->refusal = "it was destroyed by another client";
    return;
  }
  if (volume != all.end() && volume->phase == DataVolume::Phase::Deleting) {
    volume->requested_at = std::min(volume->requested_at, now);
    const bool has_failed = !volume->erase_failure.empty();
    const bool was_never_made = &all == &service.copies && !volume->confirmed;
    if (!volume->erased && !has_failed && !was_never_made &&
        now - volume->requested_at < kRemovalTimeout)
      return;
    if (!has_failed) all.erase(volume);
  }
  if (released_.size() == kReleasedMax) released_.clear();
  if (!released_.insert(mark).second) return;
  offers.add_operation(offer, {.content = Operation::Unreserve{as_resources(disk)}},
                       as_resources(disk));
}

void DataOffers::create(Service& service, const TaskSpec& task,
                        std::span<const std::uint32_t> indexes, OfferPool& offers, Time now,
                        Time wall) const {
  const auto places =
      offers.place(service, task, static_cast<std::uint32_t>(indexes.size()), 0, now);
  for (std::size_t i = 0; i < places.size(); ++i) {
    // An agent cannot have two volumes with the same id, so the id gets a suffix if this index has
    // an old copy.
    const bool has_old = std::ranges::count(service.copies, indexes[i], &DataVolume::index) > 0;
    const std::string addition = has_old ? "-" + std::to_string(wall.ns / seconds(1).ns) : "";
    DataVolume volume =
        begin_volume(service, task, indexes[i], addition, places[i], offers, now, wall);
    service.volumes.insert(volume_position(service, indexes[i]), std::move(volume));
  }
}

DataVolume DataOffers::begin_volume(const Service& service, const TaskSpec& task,
                                    std::uint32_t index, const std::string& addition,
                                    const OfferPool::Placed& placed, OfferPool& offers, Time now,
                                    Time wall) const {
  const std::string id = volume_id(owner_.name, service.name_in_volumes(), task, index, addition);
  DataVolume volume{.index = index,
                    .id = id,
                    .mark = id + "/" + std::to_string(wall.ns),
                    .role = task.role,
                    .megabytes = task.data.megabytes,
                    .place = placed.place,
                    .requested_at = now,
                    .unused = true};
  set_location(volume, offers.offer(placed));
  const Resources reserved = reserved_disk(owner_, volume);
  offers.add_operation(placed.offer, {operation_id(service, volume, "reserve", now),
                                      Operation::Reserve{.resources = reserved}});
  offers.add_operation(placed.offer, {operation_id(service, volume, "create", now),
                                      Operation::Create{disk_with_volume(owner_, task, volume)}});
  return volume;
}

Service* DataOffers::apply_update(State& state, const OperationStatus& status) {
  Service* const service = state.find(service_of(status.operation));
  if (service == nullptr) return nullptr;
  DataVolume* const volume = volume_of_operation(*service, status.operation);
  if (volume == nullptr) return nullptr;
  const std::string_view rest =
      status.operation.view().substr(instance_of(status.operation).size());
  const auto is = [&](const char* verb) { return rest.starts_with(verb); };
  const bool failed =
      status.state == OperationState::Error || status.state == OperationState::Failed;
  if (is(".add.") || is(".grow.")) {
    if (failed && volume->growth_failure.empty())
      volume->growth_failure = status.message.view().substr(0, kRefusalSizeMax);
    return service;
  }
  if (status.state == OperationState::Finished && status.agent == volume->agent) {
    if (is(".create.")) volume->confirmed = true;
    if (is(".destroy.")) {
      // If the volume is not being deleted, this is a late answer about an earlier volume with the
      // same index.
      volume->erased = volume->phase == DataVolume::Phase::Deleting;
      volume->confirmed = volume->confirmed || volume->erased;
      service->asked = false;
    }
  }
  if (status.state == OperationState::Failed && is(".destroy.") &&
      volume->phase == DataVolume::Phase::Deleting) {
    volume->erase_failure = status.message.view().substr(0, kRefusalSizeMax);
  }
  if (status.state == OperationState::Error) {
    // If the master refuses to destroy an unused volume, the instance can only try that volume
    // again.
    if (is(".destroy.") && std::exchange(volume->abandoned, false)) {
      volume->phase = DataVolume::Phase::Ready;
      service->asked = false;
      return service;
    }
    if (volume->refusal.empty()) volume->forbidden = true;
  }
  // Keep only the first error, because it is the cause of the later errors.
  if (failed && volume->refusal.empty()) {
    volume->refusal = status.message.view().substr(0, kRefusalSizeMax);
  }
  return service;
}

}  // namespace meseta::services
