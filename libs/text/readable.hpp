// Readable: amounts and times as short texts for tables.
#pragma once

#include <cstdint>
#include <string>

namespace meseta {

// `1 task`, `1,200 tasks`
[[nodiscard]] std::string counted(std::uint64_t count, const std::string& noun);
// `0.1`, `64`, at most three decimals.
[[nodiscard]] std::string readable_number(double number);
// `512MB`, `1.5GB`
[[nodiscard]] std::string readable_size(double megabytes);
// `17B`, `1.5KB`, `12.3MB`
[[nodiscard]] std::string readable_bytes(double bytes);
// `12s`, `3m`, `5h`, `9d`, rounded down. Negative: `-`, for an unknown age.
[[nodiscard]] std::string readable_age(double seconds);

}  // namespace meseta
