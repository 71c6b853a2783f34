// This file handles --private-network-range, the address range of the private network, during
// machine setup. `meseta init` chooses the range, and each master that joins later adopts it.
#pragma once

#include <string>

#include "backends/linux/accounts/machine_folder.hpp"
#include "cli/flags/flags.hpp"

namespace meseta::cli {

[[nodiscard]] Flag private_range_flag();

// Returns the address range for a new cluster whose first machine is `record`. Without the flag, it
// prefers a range that does not overlap this machine's networks.
[[nodiscard]] Result<std::string> plan_private_range(const Flags& flags,
                                                     const accounts::MachineRecord& record);
// Returns a warning line if `range` overlaps one of this machine's networks, and otherwise an empty
// string.
[[nodiscard]] std::string overlap_report(const std::string& range,
                                         const accounts::MachineRecord& record);

// Returns the line that sets `range` in master.yaml, or an empty string if the range is the default
// or is invalid.
[[nodiscard]] std::string private_range_setting(const std::string& range);
// Fails if --private-network-range is given and differs from the range in an existing master.yaml.
[[nodiscard]] Result<void> check_same_range(const Flags& flags,
                                            const accounts::MachineFolder& folder);

}  // namespace meseta::cli
