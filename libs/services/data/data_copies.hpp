// The copies of a service are the volumes that no instance uses: those that a DataTransfer fills,
// and the old ones that such a volume has replaced.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "services/state.hpp"

namespace meseta::services {

// Both are null if there is none.
[[nodiscard]] const DataTransfer* transfer_of(const Service& service, std::uint32_t index);
[[nodiscard]] DataVolume* copy_with(Service& service, std::string_view mark);
// Returns the old copy with this id, or null. A copy that is being filled or deleted is not old.
[[nodiscard]] const DataVolume* old_copy_with(const Service& service, std::string_view id);
[[nodiscard]] bool is_being_filled(const Service& service, const DataVolume& copy);
// No task may start on the volume with this index.
[[nodiscard]] bool is_paused(const Service& service, std::uint32_t index);
// A transfer is under way, or its volume is not open yet.
[[nodiscard]] bool has_transfers(const Service& service);

// The volume with this mark takes the place of that with the index, which becomes an old copy.
DataVolume& replace_volume(Service& service, std::uint32_t index, const std::string& mark);
// Removes the transfer, and gives the reason unless it is empty. Its copy stays unless `deletes`.
void end_transfer(Service& service, std::uint32_t index, const std::string& failure, bool deletes,
                  Time wall);

}  // namespace meseta::services
