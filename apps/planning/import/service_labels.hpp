// These labels on a task's placement rules tell a plan which service the task belongs to.
#pragma once

#include <string_view>

namespace meseta::planning {

inline constexpr const char* kServiceLabel = "service";
inline constexpr const char* kNamespaceLabel = "namespace";
// This label marks a task whose disruption budget comes from its service's `at_least`. The value is
// kStartFirst or kStopFirst, and says whether a replacement can start before the task stops.
inline constexpr const char* kOrderLabel = ".order";
inline constexpr const char* kStartFirst = "start_first";
inline constexpr const char* kStopFirst = "stop_first";

// Returns true if a plan may assume that a replacement starts before the old instance stops. It may
// not if the service has a spread with a `max` per rack or zone. In the real scheduler, the old
// instance counts against that `max` until it stops. A plan evicts the old instance first, so it
// would find a free slot in the same rack or zone where the scheduler finds none.
[[nodiscard]] inline bool plans_start_first(bool stops_first, std::string_view spread,
                                            unsigned spread_max) {
  return !stops_first && (spread_max == 0 || spread == "hostname");
}

}  // namespace meseta::planning
