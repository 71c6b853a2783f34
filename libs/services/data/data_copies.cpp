#include "services/data/data_copies.hpp"

#include <algorithm>
#include <array>

#include "services/data/data_offers.hpp"
#include "services/history/journal_notes.hpp"

namespace meseta::services {

const DataTransfer* transfer_of(const Service& service, std::uint32_t index) {
  const auto found = std::ranges::find(service.transfers, index, &DataTransfer::index);
  return found == service.transfers.end() ? nullptr : &*found;
}

DataVolume* copy_with(Service& service, std::string_view mark) {
  const auto found = std::ranges::find(service.copies, mark, &DataVolume::mark);
  return found == service.copies.end() ? nullptr : &*found;
}

const DataVolume* old_copy_with(const Service& service, std::string_view id) {
  const auto found = std::ranges::find_if(service.copies, [&](const DataVolume& copy) {
    return copy.id == id && copy.phase == DataVolume::Phase::Ready &&
           !is_being_filled(service, copy);
  });
  return found == service.copies.end() ? nullptr : &*found;
}

bool is_being_filled(const Service& service, const DataVolume& copy) {
  const DataTransfer* const transfer = transfer_of(service, copy.index);
  return transfer != nullptr && transfer->copy == copy.mark;
}

bool is_paused(const Service& service, std::uint32_t index) {
  const DataTransfer* const transfer = transfer_of(service, index);
  const auto volume = std::ranges::lower_bound(service.volumes, index, {}, &DataVolume::index);
  return (transfer != nullptr && transfer->stops_instance()) ||
         (volume != service.volumes.end() && volume->index == index && volume->closed);
}

bool has_transfers(const Service& service) {
  return !service.transfers.empty() || std::ranges::any_of(service.volumes, &DataVolume::closed);
}

DataVolume& replace_volume(Service& service, std::uint32_t index, const std::string& mark) {
  DataVolume& volume = *volume_of(service, index);
  DataVolume next{.index = index,
                  .id = mark.substr(0, mark.find('/')),
                  .mark = mark,
                  .role = volume.role,
                  .megabytes = volume.megabytes};
  if (const DataVolume* const copy = copy_with(service, mark)) next = *copy;
  std::erase_if(service.copies, [&](const DataVolume& one) { return one.mark == next.mark; });
  std::erase_if(service.transfers, [&](const DataTransfer& one) { return one.index == index; });
  next.phase = DataVolume::Phase::Ready;
  next.ports = volume.ports;
  next.confirmed = true;
  next.unused = false;
  volume.closed = false;
  service.copies.push_back(std::exchange(volume, std::move(next)));
  // No task can be running on the replaced volume. So drop its lost and unconfirmed instances,
  // which a state from a backup may still list.
  std::erase_if(service.instances, [&](const Instance& one) {
    return one.index == index && (one.is_lost() || !one.confirmed);
  });
  for (Instance& one : service.instances)
    one.first_on_volume = one.first_on_volume && one.index != index;
  service.asked = false;
  return volume;
}

void end_transfer(Service& service, std::uint32_t index, const std::string& failure, bool deletes,
                  Time wall) {
  constexpr std::array kNames{"move", "import", "export", "export"};
  const DataTransfer transfer = *transfer_of(service, index);
  std::string text = std::string("the ") + kNames.at(static_cast<std::size_t>(transfer.kind)) +
                     " of volume " + std::to_string(index);
  text += failure.empty() ? " is complete" : " failed: " + failure;
  if (!failure.empty()) service.transfer_failure = text;
  note_event(service, {.kind = "data", .text = text, .at = wall});
  if (DataVolume* const copy = copy_with(service, transfer.copy)) {
    copy->phase = deletes ? DataVolume::Phase::Deleting : DataVolume::Phase::Ready;
    copy->requested_at = kTimeMax;
    copy->refusal.clear();
  }
  std::erase_if(service.transfers, [&](const DataTransfer& one) { return one.index == index; });
  service.asked = false;
}

}  // namespace meseta::services
