// The copies of a service are its volumes that no instance uses: new volumes that a DataTransfer is
// filling, and old volumes that such a new volume has replaced.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "services/state.hpp"

namespace meseta::services {

// Returns the transfer that is in progress for the volume with this index, or null.
[[nodiscard]] const DataTransfer* transfer_of(const Service& service, std::uint32_t index);
// Returns the service's copy with this DataVolume::mark, or null.
[[nodiscard]] DataVolume* copy_with(Service& service, std::string_view mark);
// Returns the old copy with this id, or null. A copy that is being filled or deleted is not old.
[[nodiscard]] const DataVolume* old_copy_with(const Service& service, std::string_view id);
[[nodiscard]] bool is_being_filled(const Service& service, const DataVolume& copy);
// Returns true if no task may start on the volume with this index, because its data are being
// transferred.
[[nodiscard]] bool is_paused(const Service& service, std::uint32_t index);
// Returns true if a transfer is in progress, or if the volume that a transfer has filled has not
// been opened for tasks yet.
[[nodiscard]] bool has_transfers(const Service& service);

// Makes the copy with this mark the current volume for `index`, and returns it. The previous volume
// becomes an old copy.
DataVolume& replace_volume(Service& service, std::uint32_t index, const std::string& mark);
// Ends the transfer for the volume with this index, and records an event. `failure` is the reason
// why the transfer failed, or empty on success. The transfer's copy is deleted if `deletes` is
// true, and kept otherwise.
void end_transfer(Service& service, std::uint32_t index, const std::string& failure, bool deletes,
                  Time wall);

}  // namespace meseta::services
