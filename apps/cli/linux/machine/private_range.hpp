// The private range is the --private-network-range of a cluster that `meseta init` makes. `init`
// chooses it, and a master that joins takes it over.
#pragma once

#include <string>

#include "backends/linux/accounts/machine_folder.hpp"
#include "cli/flags/flags.hpp"

namespace meseta::cli {

[[nodiscard]] Flag private_range_flag();

// Returns the range for a new cluster on the machine of `record`.
[[nodiscard]] Result<std::string> plan_private_range(const Flags& flags,
                                                     const accounts::MachineRecord& record);
// Returns a line that names an overlap of the range with this machine's networks, or an empty text.
[[nodiscard]] std::string overlap_report(const std::string& range,
                                         const accounts::MachineRecord& record);

// Returns the line for master.yaml, which is empty for the default range and for an invalid one.
[[nodiscard]] std::string private_range_setting(const std::string& range);
// Refuses the flag if master.yaml exists and does not have its value.
[[nodiscard]] Result<void> check_same_range(const Flags& flags,
                                            const accounts::MachineFolder& folder);

}  // namespace meseta::cli
