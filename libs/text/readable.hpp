// These functions format amounts and times as short texts for tables.
#pragma once

#include <cstdint>
#include <string>

namespace meseta {

// Formats a count with its noun, such as `1 task` or `1,200 tasks`.
[[nodiscard]] std::string counted(std::uint64_t count, const std::string& noun);
// Formats a number with at most three decimals, such as `0.1` or `64`.
[[nodiscard]] std::string readable_number(double number);
// Formats a size that is given in megabytes, such as `512MB` or `1.5GB`.
[[nodiscard]] std::string readable_size(double megabytes);
// Formats a size that is given in bytes, such as `17B`, `1.5KB` or `12.3MB`.
[[nodiscard]] std::string readable_bytes(double bytes);
// Formats an age, rounded down to one unit, such as `12s`, `3m`, `5h` or `9d`. A negative value
// means that the age is unknown, and gives `-`.
[[nodiscard]] std::string readable_age(double seconds);

}  // namespace meseta
