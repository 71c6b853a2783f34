// azure.hpp reads `vmtable.csv` of Microsoft's Azure Public Dataset, of 2017 (V1) or 2019 (V2).
//
// Each row is a virtual machine, and becomes a job of one task. The columns have no names:
//
//     1 id   2 subscription   3 deployment   4 created [s]   5 deleted [s]   6 to 8 use of the CPU
//     9 category   10 cores   11 memory [GB]
//
// In 2019 the largest sizes are `>24` cores and `>64` GB. They count as 30 cores and 70 GB.
#pragma once

#include <string_view>

#include "engine/base/result.hpp"
#include "model/traces/recording.hpp"

namespace meseta {

// The labels are `category` and `subscription`. `file` is the name in errors.
[[nodiscard]] Result<Recording> read_azure(std::string_view bytes, std::string_view file);

}  // namespace meseta
