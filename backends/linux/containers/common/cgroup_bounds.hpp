// The units and least values of a container's CPU and memory, the same for each containerizer.
#pragma once

#include <cstdint>

namespace meseta {

inline constexpr std::int64_t kSharesPerCpu = 1'024;
inline constexpr std::int64_t kSharesMin = 2;
inline constexpr std::int64_t kPeriodMicros = 100'000;
// Bytes. Below that hardly anything starts.
inline constexpr std::int64_t kMemoryMin = std::int64_t{32} << 20U;

}  // namespace meseta
