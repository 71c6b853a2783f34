#include "backends/linux/containers/isolators/memory_pressure.hpp"

#include <unistd.h>

#include "backends/linux/containers/common/cgroups.hpp"

namespace meseta {

MemoryPressure::MemoryPressure(const std::string& cgroup) {
  const auto ask = [&](const char* level) {
    return Level{.event = Cgroups::open_eventfd(cgroup, "memory.pressure_level", level)};
  };
  levels_ = {ask("low"), ask("medium"), ask("critical")};
}

MemoryPressure::~MemoryPressure() {
  for (const Level& level : levels_) close(level.event);
}

void MemoryPressure::measure(ContainerUsage& usage) {
  const std::array counters{&usage.mem_low_pressure_counter, &usage.mem_medium_pressure_counter,
                            &usage.mem_critical_pressure_counter};
  for (std::size_t i = 0; i < levels_.size(); ++i) {
    Level& level = levels_[i];
    if (level.event < 0) continue;
    std::uint64_t more = 0;  // The number of events since the eventfd was last read.
    if (read(level.event, &more, sizeof more) > 0) level.count += more;
    *counters[i] = level.count;
  }
}

}  // namespace meseta
