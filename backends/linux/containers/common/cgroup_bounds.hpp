// These constants are the units and minimum values for the CPU and memory of a container. All
// containerizers use them.
#pragma once

#include <cstdint>

namespace meseta {

inline constexpr std::int64_t kSharesPerCpu = 1'024;
inline constexpr std::int64_t kSharesMin = 2;
inline constexpr std::int64_t kPeriodMicros = 100'000;
// The smallest memory limit that a container gets, in bytes. Hardly any program starts with less.
inline constexpr std::int64_t kMemoryMin = std::int64_t{32} << 20U;

}  // namespace meseta
