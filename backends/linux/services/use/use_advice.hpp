// UseAdvice recommends a new value for a service's resource request, based on the peak use of the
// last day and on kills for exceeding the memory limit.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "backends/linux/services/use/service_use.hpp"
#include "services/status.hpp"

namespace meseta {

struct UseAdvice {
  // The name of the sidecar or step that the advice is for. Empty for the main program.
  std::string companion;
  std::string key;  // The key of the services file to change: cpus, mem or memory_limit.
  // The current and the recommended value, in thousandths of a CPU or in megabytes.
  std::int64_t present = 0;
  std::int64_t advised = 0;
  // The amount that the change would free, summed over all instances. Negative if they need more.
  std::int64_t saving = 0;
  Duration measured_for;  // The length of the period of measurements on which the advice is based.
  std::string why;
};

// The minimum time for which a service must be measured before a lower request is recommended. A
// shorter time would often miss work that runs once an hour.
inline constexpr Duration kDownsizeHistoryMin = hours(1);

// Returns the recommended changes to the service's resource requests. All times are wall-clock
// times.
[[nodiscard]] std::vector<UseAdvice> advice_for(const services::ServiceStatus& service,
                                                const std::vector<UsePeaks>& peaks, Time now);

}  // namespace meseta
