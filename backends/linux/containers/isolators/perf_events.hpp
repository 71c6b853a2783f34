// Perf events are what the kernel counts for perf_event_open(2), such as cycles or page faults.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "engine/base/result.hpp"

namespace meseta {

struct PerfEvent {
  std::string field;  // The name of the event's field in the Mesos message PerfStatistics.
  std::uint32_t type = 0;
  std::uint64_t config = 0;
  friend bool operator==(const PerfEvent&, const PerfEvent&) = default;
};

// Reads a list such as `cycles,task-clock`, with the names of `perf list`. An event that is listed
// twice is returned once. Refuses an event for which PerfStatistics has no field.
[[nodiscard]] Result<std::vector<PerfEvent>> parse_perf_events(const std::string& list);

// The data that read(2) returns for one counter. The order of the fields must match the kernel's
// format.
struct PerfReading {
  std::uint64_t count = 0;
  std::uint64_t enabled_ns = 0;
  std::uint64_t running_ns = 0;
};

// Returns the count, scaled up to the whole time in which the event was enabled. If the processor
// has too few counters, the kernel counts each event for only a part of that time.
[[nodiscard]] std::uint64_t estimated_count(const PerfReading& reading);

}  // namespace meseta
