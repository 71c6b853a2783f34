// read_azure() reads `vmtable.csv` from Microsoft's Azure Public Dataset of 2017 (V1) or 2019 (V2).
//
// Each row describes a virtual machine, and becomes a job with one task. The file has no header
// row. Its columns are:
//
//     1 id   2 subscription   3 deployment   4 created [s]   5 deleted [s]   6 to 8 use of the CPU
//     9 category   10 cores   11 memory [GB]
//
// The 2019 data set writes the largest sizes as `>24` cores and `>64` GB. They are read as 30 cores
// and 70 GB.
#pragma once

#include <string_view>

#include "engine/base/result.hpp"
#include "model/traces/recording.hpp"

namespace meseta {

// Parses the content of `vmtable.csv`. The jobs get the labels `category` and `subscription`.
// `file` is the file's name in error messages.
[[nodiscard]] Result<Recording> read_azure(std::string_view bytes, std::string_view file);

}  // namespace meseta
