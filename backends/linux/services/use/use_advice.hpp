// UseAdvice is a request that should change, by the peaks of the last day and the kills for memory.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "backends/linux/services/use/service_use.hpp"
#include "services/status.hpp"

namespace meseta {

struct UseAdvice {
  std::string companion;  // A sidecar or a step. Empty: the program.
  std::string key;        // Of the services file: cpus, mem or memory_limit.
  // Thousandths of processors, or megabytes.
  std::int64_t present = 0;
  std::int64_t advised = 0;
  std::int64_t frees = 0;  // For all instances. Negative: they need more.
  Duration known;          // From how long a time this is known.
  std::string why;
};

// A request is not called too high before it was measured for so long. A shorter time would often
// miss the work that comes each hour.
inline constexpr Duration kKnownForLessMin = hours(1);

// All times are by the wall clock.
[[nodiscard]] std::vector<UseAdvice> advice_for(const services::ServiceStatus& service,
                                                const std::vector<UsePeaks>& peaks, Time now);

}  // namespace meseta
